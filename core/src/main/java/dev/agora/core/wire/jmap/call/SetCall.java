package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.ObjectChanges;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.Turns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One call of a {@code /set} method: its creates, updates and destroys, and their outcomes. Confined to its call. */
public final class SetCall {
    /** Each round tries all refused objects again, and some refusals cost an entry of the log. */
    private static final int MOST_ROUNDS = 8;

    private final AccountId account;
    private final Arguments arguments;
    private final CallContext context;
    private final Map<String, ObjectNode> creates;
    private final Map<String, ObjectNode> updates;
    private final Set<String> destroys;
    private final Map<String, ObjectNode> response = new LinkedHashMap<>();
    private final List<String> destroyed = new ArrayList<>();
    private final Optional<Position> condition;

    /** Ids of the objects that this call has created, changed or destroyed. */
    private final Set<String> changed = new HashSet<>();

    SetCall(
            AccountId account,
            Arguments arguments,
            CallContext context,
            String creations,
            Optional<Position> condition) {
        this.account = account;
        this.arguments = arguments;
        this.context = context;
        this.condition = condition;
        this.creates = objects(creations);
        this.updates = objects("update");
        this.destroys = new LinkedHashSet<>(arguments.texts("destroy").orElse(List.of()));
        if (updates.keySet().stream().map(context::id).distinct().count() < updates.size()) {
            throw MethodError.invalid("update names an object twice, by way of a creation id: give it one patch");
        }
    }

    private Map<String, ObjectNode> objects(String name) {
        Map<String, ObjectNode> objects = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> object : arguments.object(name).properties()) {
            if (!(object.getValue() instanceof ObjectNode value)) {
                throw MethodError.invalid(name + " must hold objects");
            }
            objects.put(object.getKey(), value);
        }
        return objects;
    }

    /** The account. */
    public AccountId account() {
        return account;
    }

    /** All arguments of the call. */
    public Arguments arguments() {
        return arguments;
    }

    /** The request. */
    public CallContext context() {
        return context;
    }

    /** Objects to change: patches by the ids that the client gave. */
    public Map<String, ObjectNode> updates() {
        return updates;
    }

    /** Ids of the objects to destroy. Those that this call creates have theirs once they are created. */
    public List<String> destroys() {
        return destroys.stream().map(context::id).distinct().toList();
    }

    /**
     * Runs the changes, and the refused ones again while others succeed: a later change may give up a name that an earlier one wants, and only the end of
     * the call has to be valid (RFC 8620 §5.3).
     */
    public void inRounds(Runnable changes) {
        int before = Integer.MAX_VALUE;
        for (int round = 0; round < MOST_ROUNDS && left() > 0 && left() < before; round++) {
            before = left();
            response.keySet().removeAll(Set.of("notCreated", "notUpdated", "notDestroyed"));
            changes.run();
        }
    }

    /** Objects that are still to be created, changed or destroyed. */
    int left() {
        return creates.size() + updates.size() + destroys.size();
    }

    /** The state that the next write depends on; empty once the call has changed something. */
    public Optional<Position> condition() {
        return hasChanged() ? Optional.empty() : condition;
    }

    /** Creates each object, those first to which others refer; {@code creation} returns the properties that the server chose, {@code id} among them. */
    public void createEach(Creation creation) {
        Map<String, ObjectNode> left = new LinkedHashMap<>(creates);
        while (!left.isEmpty()) {
            Turns.next();
            String next = left.entrySet().stream()
                    .filter(entry -> !refersTo(entry.getValue(), left.keySet()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(left.keySet().iterator().next());
            ObjectNode object = Objects.requireNonNull(left.remove(next));
            attempt("notCreated", next, () -> {
                ObjectNode made = creation.create(object);
                context.created(next, made.path("id").asText());
                put("created", next, made);
                changed.add(made.path("id").asText());
                creates.remove(next);
            });
        }
    }

    private static boolean refersTo(JsonNode value, Set<String> ids) {
        if (value.isTextual()) {
            String text = value.textValue();
            return text.startsWith("#") && ids.contains(text.substring(1));
        }
        return value.properties().stream()
                .anyMatch(field -> refersTo(field.getValue(), ids)
                        || (field.getKey().startsWith("#")
                                && ids.contains(field.getKey().substring(1))));
    }

    /** Creates one object. */
    @FunctionalInterface
    public interface Creation {
        /** Returns the properties that the server chose. @throws MethodError when it cannot be created */
        ObjectNode create(ObjectNode object);
    }

    /** Changes each object; {@code update} returns properties that changed beside those that the client set. */
    public void updateEach(Update update) {
        new LinkedHashMap<>(updates).forEach((given, patch) -> {
            String id = context.id(given);
            attempt("notUpdated", id, () -> {
                updated(id, update.update(id, patch));
                updates.remove(given);
            });
        });
    }

    /** Changes one object. */
    @FunctionalInterface
    public interface Update {
        /** Returns what changed beside the patch. @throws MethodError when it cannot be changed */
        Optional<ObjectNode> update(String id, ObjectNode patch);
    }

    /** Destroys each object, in the order in which the client names them. */
    public void destroyEach(Consumer<String> destruction) {
        destroyEach((_, _) -> 0, destruction);
    }

    /** Destroys each object in an order of their ids. */
    public void destroyEach(Comparator<String> order, Consumer<String> destruction) {
        for (String id : destroys().stream().sorted(order).toList()) {
            attempt("notDestroyed", id, () -> {
                destruction.accept(id);
                destroyed(id);
                destroys.removeIf(given -> context.id(given).equals(id));
            });
        }
    }

    /** Runs a change of one object; its error goes to the property {@code failures} of the response. */
    public void attempt(String failures, String id, Runnable change) {
        if (!context.mayGoOn()) {
            failed(failures, id, new MethodError("rateLimit", "the answer is too large already: send this again"));
            return;
        }
        try {
            change.run();
        } catch (MethodError error) {
            failed(failures, id, error);
        }
    }

    /** An object was changed. */
    public void updated(String id, Optional<ObjectNode> others) {
        put("updated", id, others.orElse(null));
        changed.add(id);
    }

    /** An object was destroyed. */
    public void destroyed(String id) {
        destroyed.add(id);
        changed.add(id);
    }

    /** An object stays as it is; {@code failures} is the property of the response. @throws MethodError when that is the end of the whole call */
    public void failed(String failures, String id, MethodError error) {
        put(failures, id, error.ofObject());
    }

    private void put(String name, String id, @Nullable ObjectNode value) {
        var _ = context.tryHold(value == null ? 0 : Json.weight(value)); // If it is too much, the next one is refused.
        response.computeIfAbsent(name, _ -> Json.object()).set(id, value);
    }

    /** Whether it has changed an object so far. */
    public boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** Whether this call has changed each of these objects. */
    boolean accountsFor(ObjectChanges changes) {
        Set<Long> own = changed.stream().map(SetCall::number).collect(Collectors.toSet());
        return !changes.hasMore()
                && Stream.of(changes.created(), changes.updated(), changes.destroyed())
                        .allMatch(own::containsAll);
    }

    /** The number in an id of any kind. The id of a singleton has none. */
    private static long number(String id) {
        return Stream.of(Ids.values())
                .flatMapToLong(kind -> kind.number(id).stream())
                .findFirst()
                .orElse(ObjectChange.ONLY);
    }

    ObjectNode response(@Nullable String oldState, String newState) {
        ObjectNode json = Json.object()
                .put("accountId", Ids.of(account))
                .put("oldState", oldState)
                .put("newState", newState);
        for (String name : List.of("created", "updated", "notCreated", "notUpdated", "notDestroyed")) {
            json.set(name, response.get(name));
        }
        json.set("destroyed", destroyed.isEmpty() ? null : Json.array(destroyed, id -> id));
        return json;
    }
}
