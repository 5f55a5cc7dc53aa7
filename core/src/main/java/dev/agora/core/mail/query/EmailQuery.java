package dev.agora.core.mail.query;

import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mail.objects.EmailUpdate;
import dev.agora.core.mail.objects.FlaggedEmails;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.search.WordSearch;
import dev.agora.core.search.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs queries over the messages of accounts: asks the search index, and then opens a {@link QueryRun}. Safe for all threads; may wait for the index.
 */
public final class EmailQuery {
    private static final List<EmailSort> LATEST_FIRST =
            List.of(new EmailSort(EmailSort.Property.RECEIVED_AT, "", false));

    /** Each doubles the walks that a query may take. */
    private static final int MOST_SPLITS = 2;

    private final MailObjects mail;
    private final WordSearch search;
    private final Duration searchWait;
    private final MailboxIndexes indexes;

    /** Queries over {@code mail}; {@code searchWait} is how long the search index may take to catch up. */
    public EmailQuery(MailObjects mail, WordSearch search, MailboxIndexes indexes, Duration searchWait) {
        this.mail = mail;
        this.search = search;
        this.indexes = indexes;
        this.searchWait = searchWait;
    }

    /**
     * The filter and sort order of a query.
     *
     * @param collapsesThreads whether only the first message of each thread is in the result
     */
    public record Question(EmailFilter filter, List<EmailSort> sort, boolean collapsesThreads) {
        /** Without a rule of order the latest come first. */
        public Question {
            sort = sort.isEmpty() ? LATEST_FIRST : List.copyOf(sort);
        }

        /** Whether the stored order is the wanted one, from either end. */
        boolean isByArrival() {
            return sort.size() == 1 && sort.getFirst().property() == EmailSort.Property.RECEIVED_AT;
        }

        boolean isLatestFirst() {
            return sort.equals(LATEST_FIRST);
        }

        /** Whether the order is another one than the stored one, and no message ever changes its place in it. */
        boolean hasOwnFixedOrder() {
            return !isByArrival() && sort.stream().noneMatch(EmailSort::isMutable);
        }

        /**
         * Questions whose results follow each other. An order such as "pinned first, then unread, then by arrival" has four that are by arrival. Most orders have only
         * this one.
         */
        List<Question> parts() {
            int marks = (int) sort.stream().takeWhile(Question::splits).count();
            List<EmailSort> rest = sort.subList(marks, sort.size());
            if (marks > MOST_SPLITS || rest.isEmpty() || rest.stream().anyMatch(EmailSort::isMutable)) {
                return List.of(this);
            }
            // In another order than that of arrival, each message would cost a scan for its thread.
            if (!new Question(filter, rest, false).isByArrival()
                    && sort.stream().anyMatch(EmailSort::looksAtThreads)) {
                return List.of(this);
            }
            List<EmailFilter> parts = List.of(filter);
            for (EmailSort rule : sort.subList(0, marks)) {
                parts = parts.stream().flatMap(whole -> halves(whole, rule)).toList();
            }
            return parts.stream()
                    .map(part -> new Question(part, rest, collapsesThreads))
                    .toList();
        }

        private static boolean splits(EmailSort rule) {
            return FlaggedEmails.FLAGS.contains(rule.flag()) || rule.property() == EmailSort.Property.HAS_FLAG;
        }

        private static Stream<EmailFilter> halves(EmailFilter whole, EmailSort rule) {
            EmailFilter has = rule.looksAtThreads()
                    ? new EmailFilter.ThreadHasFlag(
                            rule.flag(), rule.property() == EmailSort.Property.ALL_IN_THREAD_HAVE_FLAG)
                    : new EmailFilter.HasFlag(rule.flag());
            EmailFilter lacks = new EmailFilter.Not(List.of(has));
            return (rule.isAscending() ? Stream.of(lacks, has) : Stream.of(has, lacks))
                    .map(half -> new EmailFilter.And(List.of(whole, half)));
        }

        /** Whether the keywords of other messages in its thread decide if a message fits, or where it stands. */
        public boolean looksAtThreads() {
            return filter.looksAtThreads() || sort.stream().anyMatch(EmailSort::looksAtThreads);
        }

        /** Whether the changes of a message may have changed the result. */
        public boolean isAffectedBy(EmailUpdate update) {
            return filter.isAffectedBy(update)
                    || (!update.hasSameFlags() && sort.stream().anyMatch(EmailSort::isMutable));
        }

        /** Whether no message can come, go or move once it is there. */
        public boolean isFixed() {
            return !collapsesThreads && !filter.isMutable() && sort.stream().noneMatch(EmailSort::isMutable);
        }
    }

    /**
     * Hands a run of a query to {@code read}; empty when the account is gone.
     *
     * @throws SearchNotReadyException when the index is still reading, or a message cannot be read; a later try finds it further
     * @throws NoRoomException when the result and its sort keys are too large for the workspace
     */
    public <T> Optional<T> run(AccountId account, Question question, Workspace workspace, Function<QueryRun, T> read) {
        // NOT is asked first: a message that the index reads in between must not seem to lack its words.
        List<EmailFilter> wanted = forIndex(question.filter)
                .distinct()
                .sorted(Comparator.comparing(filter -> !(filter instanceof EmailFilter.Not)))
                .toList();
        // The index answers for this state at least. Mail may arrive before the view below is opened.
        Optional<Position> searched =
                wanted.isEmpty() ? Optional.empty() : mail.read(account, view -> view.state(ChangeType.EMAIL));
        Map<EmailFilter, List<FoundEmails>> found = new HashMap<>();
        for (EmailFilter filter : wanted) {
            Turns.next();
            List<FoundEmails> hits = find(account, filter);
            workspace.take(hits.stream().mapToLong(FoundEmails::heapOctets).sum());
            found.put(filter, hits);
        }
        long usedBefore = workspace.used();
        return mail.read(account, view -> {
            workspace.release(workspace.used() - usedBefore); // A front end may run this again, on another replica.
            Position state = searched.orElseGet(() -> view.state(ChangeType.EMAIL));
            return read.apply(new QueryRun(mail, view, state, question, new FilterHits(found), indexes, workspace));
        });
    }

    /** What the index says of a condition: a message fits only if it is in each of these. */
    private List<FoundEmails> find(AccountId account, EmailFilter condition) {
        if (condition instanceof EmailFilter.Not) { // A message that the index could not read may have the words.
            return List.of(find(account, Words.ANY));
        }
        if (condition instanceof EmailFilter.HasHeader header) {
            FoundEmails named = find(account, Words.headerName(header.name()));
            return Words.inHeader(header.name(), header.text())
                    .map(value ->
                            List.of(search.holding(account, value, searchWait).may(), named))
                    .orElse(List.of(named));
        }
        return condition.words().stream().map(words -> find(account, words)).toList();
    }

    private FoundEmails find(AccountId account, Words words) {
        return search.find(account, words, searchWait).orElseThrow(SearchNotReadyException::new);
    }

    /** The conditions within a filter that the search index is asked for. */
    private static Stream<EmailFilter> forIndex(EmailFilter filter) {
        return switch (filter) {
            case EmailFilter.And(var inner) -> inner.stream().flatMap(EmailQuery::forIndex);
            case EmailFilter.Or(var inner) -> inner.stream().flatMap(EmailQuery::forIndex);
            case EmailFilter.Not(var inner) -> {
                List<EmailFilter> denied =
                        inner.stream().flatMap(EmailQuery::forIndex).toList();
                yield denied.isEmpty() ? Stream.empty() : Stream.concat(Stream.of(filter), denied.stream());
            }
            case EmailFilter.HasWords _, EmailFilter.HasHeader _ -> Stream.of(filter);
            case EmailFilter.InMailbox _,
                    EmailFilter.InOther _,
                    EmailFilter.Received _,
                    EmailFilter.Size _,
                    EmailFilter.HasFlag _,
                    EmailFilter.ThreadHasFlag _,
                    EmailFilter.HasAttachment _ -> Stream.empty();
        };
    }
}
