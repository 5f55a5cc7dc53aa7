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

    /** Leaves out the messages that are not there. */
    static SummarizedEmails read(AccountView view, List<EmailId> ids, CallContext context) {
        List<EmailObject> emails = new ArrayList<>();
        List<Optional<EncodedSummary>> summaries = new ArrayList<>();
        for (List<EmailId> portion :
                ids.stream().gather(Gatherers.windowFixed(EmailObject.PORTION)).toList()) {
            List<EmailObject> some = view.emails(portion);
            List<Optional<EncodedSummary>> read = view.summaries(some);
            context.hold(EmailObject.heapOctets(some)
                    + read.stream()
                            .flatMap(Optional::stream)
                            .mapToLong(EncodedSummary::octets)
                            .sum());
            emails.addAll(some);
            summaries.addAll(read);
        }
        return new SummarizedEmails(ChangesMethod.State.of(view, ChangeType.EMAIL), emails, summaries);
    }
}
