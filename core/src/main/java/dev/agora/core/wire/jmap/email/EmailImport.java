package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.SentDate;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.ChangeType;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.call.SetMethod;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** {@code Email/import} (RFC 8621 §4.8): blobs become messages. */
record EmailImport(BlobAccess blobs, WallClock clock) {
    private static final int HEADER = 256 * 1024;
    private static final String BLOB = "blobId";

    ObjectNode call(Arguments arguments, CallContext context) {
        arguments.account(context);
        arguments.require("emails");
        ObjectNode response = SetMethod.answer(
                ChangeType.EMAIL,
                "emails",
                arguments,
                context,
                call -> DraftSaving.createEach(call, email -> create(call, email)));
        return response.retain("accountId", "oldState", "newState", "created", "notCreated");
    }

    private ObjectNode create(SetCall call, ObjectNode email) {
        Placement.requireOnly(email, Set.of(BLOB));
        String blob = call.context().id(email.path(BLOB).asText());
        Slice bytes = blobs.openIntact(call.account(), blob).orElseThrow(() -> {
            MethodError error = MethodError.invalidProperties("there is no blob '" + blob + "'", BLOB);
            return email.has(Placement.MAILBOXES) ? error : error.about(Placement.MAILBOXES);
        });
        HeaderBlock header = HeaderBlock.of(MessageBytes.of(bytes.first(HEADER).toByteArray()));
        if (header.fields().isEmpty()) {
            throw new MethodError("invalidEmail", "the blob is no message: it has no header");
        }
        MailObjects.Placing placing = Placement.of(email, call, received(header).orElseGet(clock::instant));
        // Storing the bytes again pins their files. Else they could be collected before the message names them.
        return EmailSet.store(call, bytes, placing);
    }

    /** When the last server got it. */
    private static Optional<Instant> received(HeaderBlock header) {
        return header.value("Received").flatMap(value -> SentDate.instant(value.substring(value.lastIndexOf(';') + 1)));
    }
}
