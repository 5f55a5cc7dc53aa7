package dev.agora.core.wire.jmap.email;

import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.EmailChange;
import dev.agora.core.store.row.Flags;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.SetCall;
import java.util.Map;

/**
 * Keeps a draft whose next version was refused. A message never changes, so a client saves a draft by creating one and destroying another in the same request.
 * RFC 8620 §5.3 does not tie the two together (ADR 142). Runs on the thread of the request.
 */
final class DraftSaving {
    private DraftSaving() {}

    /** As {@link SetCall#createEach}, and tells the request of a draft that fails. */
    static void createEach(SetCall call, SetCall.Creation creation) {
        call.createEach(email -> {
            try {
                return creation.create(email);
            } catch (MethodError refused) {
                if (email.path(Placement.KEYWORDS)
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .anyMatch("$draft"::equalsIgnoreCase)) {
                    call.context().keepDrafts();
                }
                throw refused;
            }
        });
    }

    /** The change that destroys a message. @throws MethodError when it is a draft, and the request may have failed to save one */
    static EmailChange destruction(SetCall call, EmailObject email) {
        if (call.context().keepsDrafts() && email.flags().contains(Flags.DRAFT)) {
            throw new MethodError(
                    "forbidden",
                    "this draft is kept, for an earlier write of the request has failed, and may have been its next version; to remove it, ask for that alone");
        }
        return new EmailChange.Destroy(email.id());
    }
}
