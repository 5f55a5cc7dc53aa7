package dev.agora.core.mail.query;

import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mime.Address;
import dev.agora.core.mime.BaseSubject;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.SentDate;
import dev.agora.core.runtime.SortedRows;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The order of a query's result. What decides is read once a message. Confined to its query. */
record EmailOrder(
        List<EmailSort> rules, Function<EmailObject, Optional<EncodedSummary>> summaries, ThreadFlags threads) {
    /** Adds the keys of a message to the present row. */
    void addKeys(SortedRows rows, EmailObject email) {
        Optional<Envelope> envelope = rules.stream().anyMatch(rule -> isInSummary(rule.property()))
                ? summaries.apply(email).map(EncodedSummary::envelope)
                : Optional.empty();
        rules.forEach(rule -> addKey(rows, rule, email, envelope));
    }

    private static boolean isInSummary(EmailSort.Property property) {
        return switch (property) {
            case SENT_AT, FROM, TO, SUBJECT -> true;
            case RECEIVED_AT, SIZE, HAS_FLAG, ALL_IN_THREAD_HAVE_FLAG, SOME_IN_THREAD_HAVE_FLAG -> false;
        };
    }

    private void addKey(SortedRows rows, EmailSort rule, EmailObject email, Optional<Envelope> envelope) {
        boolean isReversed = !rule.isAscending();
        switch (rule.property()) {
            // Clients see whole seconds, and expect the next rule to decide within one.
            case RECEIVED_AT ->
                rows.number(
                        rule.equals(rules.getLast())
                                ? email.received().toEpochMilli()
                                : email.received().getEpochSecond(),
                        isReversed);
            case SIZE -> rows.number(email.octets(), isReversed);
            case SENT_AT -> rows.number(sent(envelope).orElse(email.received()).toEpochMilli(), isReversed);
            case FROM -> rows.text(name(envelope.map(own -> own.participants().from())), isReversed);
            case TO -> rows.text(name(envelope.map(own -> own.participants().to())), isReversed);
            case SUBJECT -> rows.text(subject(envelope), isReversed);
            case HAS_FLAG -> rows.number(email.flags().contains(rule.flag()) ? 1 : 0, isReversed);
            case ALL_IN_THREAD_HAVE_FLAG ->
                rows.number(threads.allHave(email.thread(), rule.flag()) ? 1 : 0, isReversed);
            case SOME_IN_THREAD_HAVE_FLAG ->
                rows.number(threads.someHave(email.thread(), rule.flag()) ? 1 : 0, isReversed);
        }
    }

    private static Optional<Instant> sent(Optional<Envelope> envelope) {
        return envelope.flatMap(Envelope::date).flatMap(SentDate::instant);
    }

    private static String subject(Optional<Envelope> envelope) {
        String field = envelope.flatMap(Envelope::subject).orElse("");
        return Collation.key(BaseSubject.of(DecodedText.ofHeader(field)).text());
    }

    private static String name(Optional<List<Address>> addresses) {
        return Collation.key(addresses.stream()
                .flatMap(List::stream)
                .filter(address -> !address.isGroupStart() && !address.isGroupEnd())
                .findFirst()
                .map(first -> DecodedText.ofHeader(first.name().orElseGet(first::addrSpec)))
                .orElse(""));
    }
}
