package dev.agora.core.mail.query;

import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mime.Address;
import dev.agora.core.mime.BaseSubject;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.SentDate;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.ThreadId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The order of a query's result. What decides is read once a message. Confined to its query. */
final class EmailOrder implements Comparator<EmailOrder.Placed> {
    private final List<EmailSort> rules;
    private final Function<EmailObject, Optional<Summary>> summaries;
    private final ThreadFlags threads;

    EmailOrder(List<EmailSort> rules, Function<EmailObject, Optional<Summary>> summaries, ThreadFlags threads) {
        this.rules = rules;
        this.summaries = summaries;
        this.threads = threads;
    }

    /** A message with its sort keys. */
    record Placed(EmailId email, ThreadId thread, List<Object> keys) {}

    Placed place(EmailObject email) {
        Optional<Summary> summary = rules.stream().anyMatch(rule -> isInSummary(rule.property()))
                ? summaries.apply(email)
                : Optional.empty();
        List<Object> keys = new ArrayList<>();
        for (EmailSort rule : rules) {
            keys.add(key(rule, email, summary));
        }
        return new Placed(email.id(), email.thread(), keys);
    }

    private static boolean isInSummary(EmailSort.Property property) {
        return switch (property) {
            case SENT_AT, FROM, TO, SUBJECT -> true;
            case RECEIVED_AT, SIZE, HAS_FLAG, ALL_IN_THREAD_HAVE_FLAG, SOME_IN_THREAD_HAVE_FLAG -> false;
        };
    }

    private Object key(EmailSort rule, EmailObject email, Optional<Summary> summary) {
        Optional<Envelope> envelope = summary.map(Summary::envelope);
        return switch (rule.property()) {
            case RECEIVED_AT -> email.received().toEpochMilli();
            case SIZE -> email.octets();
            case SENT_AT ->
                envelope.flatMap(Envelope::date)
                        .flatMap(SentDate::instant)
                        .orElse(email.received())
                        .toEpochMilli();
            case FROM -> name(envelope.map(own -> own.participants().from()));
            case TO -> name(envelope.map(own -> own.participants().to()));
            case SUBJECT ->
                Collation.key(BaseSubject.of(DecodedText.ofHeader(
                                envelope.flatMap(Envelope::subject).orElse("")))
                        .text());
            case HAS_FLAG -> email.flags().contains(rule.flag()) ? 1L : 0L;
            case ALL_IN_THREAD_HAVE_FLAG -> threads.allHave(email.thread(), rule.flag()) ? 1L : 0L;
            case SOME_IN_THREAD_HAVE_FLAG -> threads.someHave(email.thread(), rule.flag()) ? 1L : 0L;
        };
    }

    private static String name(Optional<List<Address>> addresses) {
        return Collation.key(addresses.stream()
                .flatMap(List::stream)
                .findFirst()
                .map(first -> first.name()
                        .map(DecodedText::ofHeader)
                        .orElseGet(() ->
                                first.mailbox().orElse("") + "@" + first.host().orElse("")))
                .orElse(""));
    }

    @Override
    public int compare(Placed one, Placed other) {
        for (int index = 0; index < rules.size(); index++) {
            int difference = compareKeys(one.keys().get(index), other.keys().get(index));
            if (difference != 0) {
                return rules.get(index).isAscending() ? difference : -difference;
            }
        }
        return one.email().compareTo(other.email());
    }

    private static int compareKeys(Object one, Object other) {
        return one instanceof Long number && other instanceof Long next
                ? Long.compare(number, next)
                : one.toString().compareTo(other.toString());
    }
}
