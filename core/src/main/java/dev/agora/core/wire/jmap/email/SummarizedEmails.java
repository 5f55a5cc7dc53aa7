package dev.agora.core.wire.jmap.email;

import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Messages with their summaries, in the same order. They are read as of one moment, and written once the view is left. */
record SummarizedEmails(String state, List<EmailObject> emails, List<Optional<EncodedSummary>> summaries) {
    /** Summaries that are read before they are counted; each may have 16 KiB. */
    private static final int PORTION = 100;

    /** Leaves out the messages that are not there. */
    static SummarizedEmails read(AccountView view, List<EmailId> ids, CallContext context) {
        List<EmailObject> emails = view.emails(ids);
        List<Optional<EncodedSummary>> summaries = new ArrayList<>();
        for (List<EmailObject> some :
                emails.stream().gather(Gatherers.windowFixed(PORTION)).toList()) {
            List<Optional<EncodedSummary>> read = view.summaries(some);
            context.hold(read.stream()
                    .flatMap(Optional::stream)
                    .mapToLong(EncodedSummary::octets)
                    .sum());
            summaries.addAll(read);
        }
        return new SummarizedEmails(ChangesMethod.State.of(view, ChangeType.EMAIL), emails, summaries);
    }
}
