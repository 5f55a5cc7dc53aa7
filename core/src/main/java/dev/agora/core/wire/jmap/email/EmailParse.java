package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import java.util.Optional;
import java.util.Set;

/** {@code Email/parse} (RFC 8621 §4.9): parses blobs as messages, including messages attached to others. */
record EmailParse(BlobAccess blobs) {
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId account = arguments.account(context);
        Set<String> ids = GetMethod.ids(arguments, "blobIds", context)
                .orElseThrow(() -> MethodError.invalid("blobIds is missing"));
        Wanted wanted = Wanted.ofParse(arguments);
        EmailWriter writer = new EmailWriter(wanted, context);
        ObjectNode parsed = Json.object();
        ArrayNode notParsable = Json.array();
        ArrayNode notFound = Json.array();
        for (String id : ids) {
            Turns.next();
            Optional<Slice> found = blobs.open(account, id);
            if (found.isEmpty()) {
                notFound.add(id);
                continue;
            }
            context.hold(found.get().size());
            EmailContent content = new EmailContent(
                    id, Optional.empty(), () -> MessageBytes.of(found.get().toByteArray()));
            if (content.fields().isEmpty()) {
                notParsable.add(id);
                continue;
            }
            ObjectNode email = parsed.putObject(id);
            for (String property : wanted.properties()) {
                if (Wanted.STORED.contains(property)) {
                    email.putNull(property);
                }
            }
            if (email.has("blobId")) {
                email.put("blobId", id);
            }
            if (email.has("size")) {
                email.put("size", found.get().size());
            }
            writer.write(content, email);
        }
        ObjectNode response = Json.object().put("accountId", Ids.of(account));
        response.set("parsed", parsed.isEmpty() ? null : parsed);
        response.set("notParsable", notParsable.isEmpty() ? null : notParsable);
        response.set("notFound", notFound.isEmpty() ? null : notFound);
        return response;
    }
}
