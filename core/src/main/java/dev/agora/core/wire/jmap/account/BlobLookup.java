package dev.agora.core.wire.jmap.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.email.BlobAccess;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** {@code Blob/lookup} (RFC 9404 §4.3): the objects that refer to blobs. */
final class BlobLookup {
    /** Types of objects that refer to blobs, or to messages that do. */
    static final List<String> TYPES = List.of("Mailbox", "Thread", "Email");

    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        List<String> types =
                arguments.texts("typeNames").orElseThrow(() -> MethodError.invalid("typeNames is missing"));
        if (!TYPES.containsAll(types)) {
            throw new MethodError("unknownDataType", "blobs are looked up among " + TYPES + ", not " + types);
        }
        Set<String> ids =
                GetMethod.ids(arguments, "ids", context).orElseThrow(() -> MethodError.invalid("ids is missing"));
        ObjectNode response = Json.object().put("accountId", Ids.of(account));
        ArrayNode list = response.putArray("list");
        for (String id : ids) {
            // A blob that does not exist looks like one that nothing refers to.
            List<EmailObject> emails = context.read(account, view -> BlobAccess.emailsOf(view, id));
            ObjectNode matched = list.addObject().put("id", id).putObject("matchedIds");
            types.forEach(type -> matched.set(type, Json.array(objects(type, emails), own -> own)));
            context.hold(Json.weight(matched));
        }
        return response;
    }

    private static Set<String> objects(String type, List<EmailObject> emails) {
        Set<String> ids = new TreeSet<>();
        for (EmailObject email : emails) {
            switch (type) {
                case "Mailbox" -> email.mailboxes().forEach(mailbox -> ids.add(Ids.of(mailbox)));
                case "Thread" -> ids.add(Ids.of(email.thread()));
                default -> ids.add(Ids.of(email.id()));
            }
        }
        return ids;
    }
}
