package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A {@code /get} method (RFC 8620 §5.1) over objects that a {@link Reader} gives. */
public record GetMethod(Set<String> properties, Reader reader) implements JmapMethod.Answer {
    /** Objects that a client may name in one call. */
    public static final int MOST_OBJECTS = 1000;

    /** Reads objects of one type. */
    @FunctionalInterface
    public interface Reader {
        /** At least the objects with these ids, or all when none are given, with all their properties; and the state at that moment. */
        Objects read(AccountId account, Optional<Set<String>> ids, CallContext context);
    }

    /** Reads all objects of a type, of which an account has few. */
    public static Reader all(ChangeType type, Function<AccountView, List<ObjectNode>> objects) {
        return (account, _, context) ->
                context.read(account, view -> new Objects(ChangesMethod.State.of(view, type), objects.apply(view)));
    }

    /** Objects and the state in which they are. */
    public record Objects(String state, List<ObjectNode> list) {}

    /** The method under its name. */
    public static JmapMethod of(String name, Capability capability, Set<String> properties, Reader reader) {
        return JmapMethod.read(name, capability, new GetMethod(properties, reader));
    }

    @Override
    public ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        Optional<Set<String>> ids = ids(arguments, "ids", context);
        Optional<List<String>> wanted = arguments.texts("properties");
        wanted.ifPresent(names -> requireKnown(names, properties));
        Objects found = reader.read(account, ids, context);
        ObjectNode response = response(account, found.state);
        fill(response, found.list, ids, wanted);
        return response;
    }

    /** The ids that a call names, each once. @throws MethodError when they are too many */
    public static Optional<Set<String>> ids(Arguments arguments, String name, CallContext context) {
        boolean isAdmitted = arguments.admitsReferenced(name, context);
        Optional<List<String>> given = arguments.texts(name);
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Set<String> ids = new LinkedHashSet<>();
        given.get().forEach(id -> ids.add(context.id(id)));
        if (ids.size() > MOST_OBJECTS && !isAdmitted) {
            throw new MethodError("requestTooLarge", "at most " + MOST_OBJECTS + " objects are given at once");
        }
        return Optional.of(ids);
    }

    private static void requireKnown(List<String> names, Set<String> known) {
        for (String name : names) {
            if (!known.contains(name)) {
                throw MethodError.invalid("there is no property '" + name + "'");
            }
        }
    }

    /** The begin of a response. */
    public static ObjectNode response(AccountId account, String state) {
        return Json.object().put("accountId", Ids.of(account)).put("state", state);
    }

    /** Adds the named objects that were found, with the wanted properties, and the ids of the others. */
    private static void fill(
            ObjectNode response, List<ObjectNode> found, Optional<Set<String>> ids, Optional<List<String>> wanted) {
        Set<String> missing = new LinkedHashSet<>(ids.orElse(Set.of()));
        ArrayNode list = response.putArray("list");
        for (ObjectNode object : found) {
            if (ids.isEmpty() || missing.remove(object.path("id").asText())) {
                wanted.ifPresent(names -> object.properties()
                        .removeIf(property -> !property.getKey().equals("id") && !names.contains(property.getKey())));
                list.add(object);
            }
        }
        response.set("notFound", Json.array(missing, id -> id));
    }
}
