package dev.agora.core.wire.jmap.submission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.SmallObject;
import dev.agora.core.model.Ids;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.submission.Outgoing;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.SmallObjects;
import java.util.List;
import java.util.Set;

/** The JSON form of submissions (RFC 8621 §7). Each is final from the start: the smarthost has the mail. */
final class Submission {
    static final Set<String> PROPERTIES = Set.of(
            "id",
            "identityId",
            "emailId",
            "threadId",
            "envelope",
            "sendAt",
            "undoStatus",
            "deliveryStatus",
            "dsnBlobIds",
            "mdnBlobIds");

    private Submission() {}

    /** All submissions, the oldest first. */
    static List<ObjectNode> all(AccountView view) {
        return view.objects(ObjectKind.EMAIL_SUBMISSION).stream()
                .map(Submission::json)
                .toList();
    }

    private static ObjectNode json(SmallObject stored) {
        return SmallObjects.json(stored).put("id", Ids.SUBMISSION.of(stored.id()));
    }

    /** What is known of each recipient of a message that was taken. */
    static ObjectNode deliveryStatus(Outgoing.Sent.Accepted accepted) {
        ObjectNode status = Json.object();
        accepted.replies().forEach((recipient, reply) -> {
            String delivered = accepted.isDelivered() ? "yes" : "queued";
            status.putObject(recipient)
                    .put("smtpReply", reply)
                    .put("delivered", reply.startsWith("2") ? delivered : "no")
                    .put("displayed", "unknown");
        });
        return status;
    }
}
