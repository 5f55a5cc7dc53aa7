package dev.agora.core.mail.query;

import dev.agora.core.mail.objects.FlaggedEmails;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.TimeRange;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The conditions of a filter that the store answers without reading messages. Each message that fits the filter fits them. Pure.
 *
 * @param mailbox empty for the whole account
 * @param with system flags that a message must have
 * @param without system flags that it must not have
 * @param isExact whether the filter asks for nothing else
 */
record QueryScope(
        Optional<MailboxId> mailbox, TimeRange received, Set<String> with, Set<String> without, boolean isExact) {
    /** Each costs a front end some calls. */
    private static final int MOST_AVOIDED = 10;

    static QueryScope of(EmailFilter filter) {
        Optional<MailboxId> mailbox = Optional.empty();
        TimeRange received = TimeRange.ALL;
        Set<String> with = new HashSet<>();
        Set<String> without = new HashSet<>();
        boolean isExact = true;
        for (EmailFilter condition : conditions(filter).toList()) {
            if (condition instanceof EmailFilter.InMailbox(MailboxId named) && mailbox.isEmpty()) {
                mailbox = Optional.of(named);
            } else if (condition instanceof EmailFilter.Received(TimeRange range)) {
                received = received.and(range);
            } else if (condition instanceof EmailFilter.Not(var denied)) {
                for (EmailFilter each : denied) {
                    isExact &= addFlag(each, without);
                }
            } else {
                isExact &= addFlag(condition, with);
            }
        }
        return new QueryScope(mailbox, received, with, without, isExact);
    }

    /** The conditions of a filter that must all hold. */
    static Stream<EmailFilter> conditions(EmailFilter filter) {
        return filter instanceof EmailFilter.And(var inner)
                ? inner.stream().flatMap(QueryScope::conditions)
                : Stream.of(filter);
    }

    /** A system flag that some message must have in the thread of each message that fits. */
    static Optional<String> flagInThread(EmailFilter filter) {
        return conditions(filter)
                .map(condition -> condition instanceof EmailFilter.ThreadHasFlag(String flag, var _) ? flag : "")
                .filter(FlaggedEmails.FLAGS::contains)
                .findFirst();
    }

    /** A keyword that is no system flag, and that each message that fits has. */
    static Optional<String> keyword(EmailFilter filter) {
        return conditions(filter)
                .flatMap(condition ->
                        condition instanceof EmailFilter.HasFlag(String flag) ? Stream.of(flag) : Stream.empty())
                .filter(flag -> !flag.startsWith("\\"))
                .findFirst();
    }

    /**
     * The few mailboxes that {@code inMailboxOtherThan} names, perhaps none, if the filter asks for nothing else than that, a mailbox and dates. Each message of the
     * stored list fits then, unless it is in one of them.
     */
    static Optional<List<MailboxId>> avoided(EmailFilter filter) {
        QueryScope rest = of(new EmailFilter.And(conditions(filter)
                .filter(condition -> !(condition instanceof EmailFilter.InOther))
                .toList()));
        List<MailboxId> named = conditions(filter)
                .flatMap(condition ->
                        condition instanceof EmailFilter.InOther(var some) ? some.stream() : Stream.empty())
                .distinct()
                .toList();
        return rest.isExact && !rest.hasFlags() && named.size() <= MOST_AVOIDED ? Optional.of(named) : Optional.empty();
    }

    /** Returns whether the condition asks for a system flag. */
    private static boolean addFlag(EmailFilter condition, Set<String> flags) {
        if (condition instanceof EmailFilter.HasFlag(String flag) && FlaggedEmails.FLAGS.contains(flag)) {
            flags.add(flag);
            return true;
        }
        return false;
    }

    boolean hasFlags() {
        return !with.isEmpty() || !without.isEmpty();
    }

    /** Whether the filter names a mailbox, and at most flags beside it. The store has counted such messages. */
    boolean isCounted() {
        return isExact && mailbox.isPresent() && received.equals(TimeRange.ALL);
    }
}
