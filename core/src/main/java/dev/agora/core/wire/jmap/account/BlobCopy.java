package dev.agora.core.wire.jmap.account;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.Spool;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Ids;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Results;
import dev.agora.core.wire.jmap.call.SetMethod;
import dev.agora.core.wire.jmap.email.BlobAccess;
import java.util.List;

/** {@code Blob/copy} (RFC 8620 §6.3): copies blobs from one account to another. */
record BlobCopy(BlobAccess blobs) {
    ObjectNode call(Arguments arguments, CallContext context) {
        AccountId from = arguments.account("fromAccountId", context);
        AccountId account = arguments.account(context);
        if (from.equals(account)) {
            throw MethodError.invalid("fromAccountId and accountId are the same: the blobs are there already");
        }
        List<String> ids = arguments.texts("blobIds").orElseThrow(() -> MethodError.invalid("blobIds is missing"));
        SetMethod.requireFew(ids.size());
        ObjectNode copied = Json.object();
        ObjectNode notCopied = Json.object();
        for (String id : ids.stream().map(context::id).toList()) {
            Turns.next();
            try {
                copied.put(id, copy(from, id, account, context));
            } catch (MethodError error) {
                notCopied.set(id, error.ofObject());
            }
        }
        ObjectNode response = Json.object().put("fromAccountId", Ids.of(from)).put("accountId", Ids.of(account));
        response.set("copied", copied.isEmpty() ? null : copied);
        response.set("notCopied", notCopied.isEmpty() ? null : notCopied);
        return response;
    }

    private String copy(AccountId from, String id, AccountId to, CallContext context) {
        // RFC 8620 §6.3 has notFound here; other servers and the test suite of jmap.io have the error of Email/set.
        Slice bytes =
                blobs.openIntact(from, id).orElseThrow(() -> new MethodError("blobNotFound", "there is no blob " + id));
        try (Spool content = context.mail().spoolToKeep()) {
            content.write(bytes);
            return BlobAccess.idOf(Results.require(context.mail().upload(to, content)));
        }
    }
}
