package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.objects.Outcome;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.DomainSpelling;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.Sources;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Results;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.call.SetMethod;
import dev.agora.core.wire.jmap.draft.Draft;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * {@code Email/set} (RFC 8621 §4.6). All updates and destructions of a call are one entry of the log, unless they are too much work for one.
 *
 * @param mostOctets largest message that is made
 */
record EmailSet(BlobAccess blobs, Sources sources, long mostOctets) implements SetMethod.Changes {
    private static final Set<String> PLACING = Set.of(Placement.MAILBOXES, Placement.KEYWORDS, Placement.RECEIVED);

    @Override
    public void run(SetCall call) {
        DraftSaving.createEach(call, email -> create(call, email));
        Map<String, EmailChange> changes = new LinkedHashMap<>();
        Map<String, EmailChange> destructions = new LinkedHashMap<>();
        Map<String, ObjectNode> updates = call.updates();
        attemptEach(
                call,
                "notUpdated",
                updates.keySet(),
                (given, email) -> changes.put(
                        given, new EmailPatch(Objects.requireNonNull(updates.get(given)), call.context()).of(email)));
        attemptEach(
                call,
                "notDestroyed",
                call.destroys(),
                (id, email) -> destructions.put(id, DraftSaving.destruction(call, email)));
        apply(call, changes, destructions);
    }

    /** Gives {@code change} each id as the client wrote it, with its message. */
    private static void attemptEach(
            SetCall call, String failures, Collection<String> all, BiConsumer<String, EmailObject> change) {
        for (List<String> portion :
                all.stream().gather(Gatherers.windowFixed(EmailObject.PORTION)).toList()) {
            List<EmailId> ids =
                    EmailGet.emails(portion.stream().map(call.context()::id).collect(Collectors.toSet()));
            Map<String, EmailObject> named = call.context().read(call.account(), view -> view.emails(ids)).stream()
                    .collect(Collectors.toMap(email -> Ids.of(email.id()), email -> email));
            for (String given : portion) {
                String id = call.context().id(given);
                call.attempt(failures, id, () -> change.accept(given, find(named, id)));
            }
        }
    }

    private static EmailObject find(Map<String, EmailObject> named, String id) {
        return Optional.ofNullable(named.get(id))
                .orElseThrow(() -> new MethodError("notFound", "there is no message " + id));
    }

    private static void apply(SetCall call, Map<String, EmailChange> updates, Map<String, EmailChange> destructions) {
        List<EmailChange> all = new ArrayList<>(updates.values());
        all.addAll(destructions.values());
        if (all.isEmpty()) {
            return;
        }
        List<Outcome> outcomes =
                Results.require(call.context().mail().changeEmails(call.account(), all, call.condition()));
        int next = 0;
        for (String given : updates.keySet()) {
            String id = call.context().id(given);
            outcomes.get(next++)
                    .refusal()
                    .ifPresentOrElse(
                            refusal -> call.failed("notUpdated", id, updateError(refusal)),
                            () -> call.updated(id, Optional.empty()));
        }
        for (String id : destructions.keySet()) {
            outcomes.get(next++)
                    .refusal()
                    .ifPresentOrElse(
                            refusal -> call.failed("notDestroyed", id, Results.error(refusal)),
                            () -> call.destroyed(id));
        }
    }

    /** Holds memory for each blob that the message names, until it is written: a small blob is read whole. */
    private ObjectNode create(SetCall call, ObjectNode email) {
        long held = (long) email.findValues("blobId").size() * Spool.MOST_IN_MEMORY;
        try {
            if (!call.context().tryHold(held)) {
                throw new MethodError("tooLarge", "the message names more blobs than there is room for");
            }
            return write(call, email);
        } finally {
            call.context().release(held);
        }
    }

    private ObjectNode write(SetCall call, ObjectNode email) {
        var placing = Placement.of(email, call, sources.clock().instant());
        ObjectNode content = email.deepCopy().remove(PLACING);
        Draft draft = Draft.of(
                content, id -> blobs.openIntact(call.account(), call.context().id(id)), mostOctets);
        String name = call.context().user().name();
        try (Spool message = call.context().mail().spoolToKeep()) {
            draft.write(message, sources.clock().instant(), DomainSpelling.plainDomain(name), sources.random());
            if (message.octets() > mostOctets) {
                throw new MethodError("tooLarge", "a message has at most " + mostOctets + " octets");
            }
            return store(call, message, placing);
        }
    }

    /** Stores bytes as a new message, and returns what clients hear of it. */
    static ObjectNode store(SetCall call, Slice bytes, MailObjects.Placing placing) {
        try (Spool message = call.context().mail().spoolToKeep()) {
            message.write(bytes);
            return store(call, message, placing);
        }
    }

    private static ObjectNode store(SetCall call, Spool message, MailObjects.Placing placing) {
        EmailObject email = Results.require(call.context().mail().create(call.account(), message, placing));
        return Json.object()
                .put("id", Ids.of(email.id()))
                .put("blobId", BlobName.of(email))
                .put("threadId", Ids.of(email.thread()))
                .put("size", email.octets());
    }

    /** {@link EmailPatch} has checked the keywords; only the store checks that the mailboxes exist. */
    private static MethodError updateError(Outcome.Refusal refusal) {
        MethodError error = Results.error(refusal);
        return refusal.reason() == Reason.INVALID ? error.about(Placement.MAILBOXES) : error;
    }
}
