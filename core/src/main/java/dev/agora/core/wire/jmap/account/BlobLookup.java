package dev.agora.core.wire.jmap.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.email.BlobAccess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** {@code Blob/lookup} (RFC 9404 §4.3): the objects that refer to blobs. */
final class BlobLookup {
    /** Types of objects that refer to blobs, or to messages that do. */
    static final List<String> TYPES = List.of("Mailbox", "Thread", "Email");

    private static final int ID_OCTETS = 128;

    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        List<String> types =
                arguments.texts("typeNames").orElseThrow(() -> MethodError.invalid("typeNames is missing"));
        if (!TYPES.containsAll(types)) {
            throw new MethodError("unknownDataType", "blobs are looked up among " + TYPES + ", not " + types);
        }
        if (!types.isEmpty() && !context.uses(Capability.MAIL)) {
            throw new MethodError("unknownDataType", types + " need the capability of mail in 'using'");
        }
        Set<String> ids =
                GetMethod.ids(arguments, "ids", context).orElseThrow(() -> MethodError.invalid("ids is missing"));
        ObjectNode response = Json.object().put("accountId", Ids.of(account));
        ArrayNode list = response.putArray("list");
        for (String id : ids) {
            // A blob that does not exist looks like one that nothing refers to.
            Map<String, Set<String>> objects = context.read(account, view -> objects(view, id, types, context));
            ObjectNode matched = list.addObject().put("id", id).putObject("matchedIds");
            objects.forEach((type, found) -> matched.set(type, Json.array(found, own -> own)));
            context.hold(Json.weight(matched));
        }
        return response;
    }

    /** The ids of the objects of each type that refer to a blob. */
    private static Map<String, Set<String>> objects(
            AccountView view, String blob, List<String> types, CallContext context) {
        Map<String, Set<String>> objects = new LinkedHashMap<>();
        types.forEach(type -> objects.put(type, new TreeSet<>()));
        BlobAccess.emailsOf(
                view,
                blob,
                email -> objects.forEach((type, ids) -> {
                    Turns.next();
                    ids(type, email)
                            .filter(ids::add)
                            .forEach(_ -> context.workspace().take(ID_OCTETS));
                }));
        return objects;
    }

    private static Stream<String> ids(String type, EmailObject email) {
        return switch (type) {
            case "Mailbox" -> email.mailboxes().stream().map(Ids::of);
            case "Thread" -> Stream.of(Ids.of(email.thread()));
            default -> Stream.of(Ids.of(email.id()));
        };
    }
}
