package dev.agora.core.mail.query;

import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.ReadAhead;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.FlaggedEmails;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.objects.MailboxObject;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.TimeRange;
import dev.agora.core.runtime.Longs;
import dev.agora.core.runtime.Portions;
import dev.agora.core.runtime.SortedRows;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.search.WordSearch;
import dev.agora.core.search.Words;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Runs queries over the messages of accounts. The latest of a mailbox are read as they are stored, and cost what is shown. Words, dates of arrival and system flags
 * narrow down the messages that are looked at; other conditions and orders look at each of those. Safe for all threads; may wait for the search index.
 */
public final class EmailQuery {
    /** Messages that are read at once. */
    private static final int PORTION = 500;

    /** The most messages that are read and sorted in place of a walk along the list, which takes no memory. */
    private static final int MOST_SORTED = 5_000;

    private static final List<EmailSort> LATEST_FIRST =
            List.of(new EmailSort(EmailSort.Property.RECEIVED_AT, "", false));

    private final MailObjects mail;
    private final WordSearch search;
    private final Duration searchWait;

    /** Queries over {@code mail}; {@code searchWait} is how long the search index may take to catch up. */
    public EmailQuery(MailObjects mail, WordSearch search, Duration searchWait) {
        this.mail = mail;
        this.search = search;
        this.searchWait = searchWait;
    }

    /**
     * The filter, sort order and limit of a query.
     *
     * @param collapsesThreads whether only the first message of each thread is in the result
     * @param most number of messages after which the rest need not be found
     * @param counts whether the number of all is wanted
     */
    public record Question(
            EmailFilter filter, List<EmailSort> sort, boolean collapsesThreads, int most, boolean counts) {
        /** Without a rule of order the latest come first. */
        public Question {
            sort = sort.isEmpty() ? LATEST_FIRST : List.copyOf(sort);
        }

        /** Whether the stored order is the wanted one: the latest first. */
        private boolean isByArrival() {
            return sort.equals(LATEST_FIRST);
        }
    }

    /**
     * Runs a query.
     *
     * @throws SearchNotReadyException when the index is still reading, or a message cannot be read; a later try finds it further
     * @throws NoRoomException when the result and its sort keys are too large for the workspace
     */
    public Optional<Found> run(AccountId account, Question question, Workspace workspace) {
        return run(account, question, workspace, (_, found) -> found);
    }

    /** The same, and {@code then} reads on in the account as it was at that moment. */
    public <T> Optional<T> run(
            AccountId account, Question question, Workspace workspace, BiFunction<AccountView, Found, T> then) {
        List<EmailFilter> wanted = forIndex(question.filter).distinct().toList();
        // The index answers for this state at least. Mail may arrive before the view below is opened.
        Optional<Position> searched =
                wanted.isEmpty() ? Optional.empty() : mail.read(account, view -> view.state(ChangeType.EMAIL));
        Map<EmailFilter, List<FoundEmails>> found = new HashMap<>();
        wanted.forEach(filter -> found.put(filter, find(account, filter)));
        long usedBefore = workspace.used();
        return mail.read(account, view -> {
            workspace.release(workspace.used() - usedBefore); // A front end may run this again, on another replica.
            Position state = searched.orElseGet(() -> view.state(ChangeType.EMAIL));
            return then.apply(view, new Run(view, state, question, found, workspace).run());
        });
    }

    /** What the index says of a condition: a message fits only if it is in each of these. */
    private List<FoundEmails> find(AccountId account, EmailFilter condition) {
        if (condition instanceof EmailFilter.HasHeader header) {
            FoundEmails named = find(account, header.hint());
            Words value = new Words(Words.Field.HEADERS, header.text());
            return List.of(search.holding(account, value, searchWait).may(), named);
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
            case EmailFilter.Not(var inner) -> inner.stream().flatMap(EmailQuery::forIndex);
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

    /** One query over one moment of an account. */
    private final class Run {
        private final AccountView view;
        private final Position state;

        /** Messages that came after {@link #state}. They are left out, and the client hears of them with the next changes. */
        private final Set<Long> late;

        private final Question question;
        private final QueryScope scope;
        private final Map<EmailFilter, List<FoundEmails>> found;
        private final Workspace workspace;
        private final ThreadFlags threads;
        private final Turns turns = new Turns();

        /** What is read on demand of the portion that is being visited. */
        private ReadAhead<EmailObject, Optional<EncodedSummary>> summaries;

        private ReadAhead<EmailObject, MessageRead> bytes = mail.bytes(List.of());

        /** The index of the message that is being visited. */
        private int place;

        Run(
                AccountView view,
                Position state,
                Question question,
                Map<EmailFilter, List<FoundEmails>> found,
                Workspace workspace) {
            this.view = view;
            this.summaries = new ReadAhead<>(List.of(), _ -> 0, view::summaries);
            this.state = state;
            this.late = view.state(ChangeType.EMAIL).isAfter(state)
                    ? Set.copyOf(view.changes(ChangeType.EMAIL, state).created())
                    : Set.of();
            this.workspace = workspace;
            this.question = question;
            this.scope = QueryScope.of(question.filter);
            this.found = found;
            this.threads = new ThreadFlags(view::threads, workspace);
        }

        Found run() {
            Optional<MailboxObject.Counts> counts =
                    scope.mailbox().flatMap(view::mailbox).map(MailboxObject::counts);
            if (question.isByArrival() && scope.isExact() && !scope.hasFlags()) {
                return stored(counts.map(all -> question.collapsesThreads ? all.threads() : all.emails()));
            }
            long listed = counts.map(MailboxObject.Counts::emails).orElse(Long.MAX_VALUE);
            Optional<List<EmailId>> withWords = withWords().filter(ids -> ids.size() <= listed);
            if (withWords.isPresent()) {
                return ordered(visitor -> visitFound(withWords.get(), visitor), Optional.empty());
            }
            return scope.hasFlags() ? byFlags(listed) : ordered(this::visitListed, Optional.empty());
        }

        /** A walk along a list of {@code n}, of which {@code k} have the flags, reads about {@code n / k} messages for each that it finds. */
        private Found byFlags(long listed) {
            FlaggedEmails flagged = view.flagged(scope.mailbox(), scope.with(), scope.without());
            Optional<Long> count = Optional.of(flagged.count()).filter(_ -> !question.collapsesThreads);
            double needed = question.isByArrival() && knownTotal(count).isPresent() ? question.most : listed;
            return flagged.count() <= Math.min(MOST_SORTED, Math.sqrt(needed * listed))
                    ? sorted(visitor -> visitFlagged(flagged, visitor))
                    : ordered(this::visitListed, count);
        }

        /** The total that may be told when not all were looked at; {@code count} is that of the scope's mailbox and flags. */
        private Optional<Long> knownTotal(Optional<Long> count) {
            return question.counts ? count.filter(_ -> scope.isCounted()) : Optional.of(0L);
        }

        private Found stored(Optional<Long> count) {
            Results results = new Results(knownTotal(count));
            view.list(scope.mailbox(), scope.received(), (email, thread) -> {
                turns.next();
                results.add(email.value(), thread.value());
                return results.wantsMore();
            });
            return results.found();
        }

        /** The result from candidates that come with the latest first. */
        private Found ordered(Consumer<Visitor> candidates, Optional<Long> count) {
            if (!question.isByArrival()) {
                return sorted(candidates);
            }
            Results results = new Results(knownTotal(count));
            candidates.accept(email -> {
                if (fits(question.filter, email)) {
                    results.add(email.id().value(), email.thread().value());
                }
                return results.wantsMore();
            });
            return results.found();
        }

        private Found sorted(Consumer<Visitor> candidates) {
            EmailOrder order = new EmailOrder(question.sort, _ -> summary(), threads);
            SortedRows rows = new SortedRows(workspace);
            candidates.accept(email -> {
                if (fits(question.filter, email)) {
                    order.addKeys(rows, email);
                    rows.number(email.id().value(), false);
                    rows.end(email.thread().value());
                }
                return true;
            });
            Results results = new Results(Optional.empty());
            for (int row : rows.order()) {
                results.add(rows.fromEnd(row, 1), rows.fromEnd(row, 0));
            }
            return results.found();
        }

        /** The messages that have some words which the filter demands, the latest first. */
        private Optional<List<EmailId>> withWords() {
            return QueryScope.conditions(question.filter)
                    .flatMap(condition -> hits(condition).stream())
                    .flatMap(some -> some.latest().stream())
                    .findFirst();
        }

        private void visitFound(List<EmailId> ids, Visitor visitor) {
            int size = Math.clamp(question.most, 1, PORTION);
            boolean goesOn = true;
            for (int from = 0; goesOn && from < ids.size(); from += size) {
                goesOn = visit(view.emails(ids.subList(from, Math.min(from + size, ids.size()))), visitor);
            }
        }

        private void visitListed(Visitor visitor) {
            Portions<EmailId> portions = new Portions<>(PORTION, ids -> visit(view.emails(ids), visitor));
            view.list(scope.mailbox(), scope.received(), (email, _) -> portions.add(email));
            portions.flush();
        }

        private void visitFlagged(FlaggedEmails flagged, Visitor visitor) {
            Portions<EmailObject> portions = new Portions<>(PORTION, emails -> visit(emails, visitor));
            flagged.forEach(portions::add);
            portions.flush();
        }

        private boolean visit(List<EmailObject> emails, Visitor visitor) {
            summaries = new ReadAhead<>(emails, email -> ReadAhead.storedHeaderOctets(email.octets()), view::summaries);
            bytes = mail.bytes(emails);
            threads.expect(emails);
            for (place = 0; place < emails.size(); place++) {
                EmailObject email = emails.get(place);
                turns.next();
                if (!late.contains(email.id().value()) && !visitor.visit(email)) {
                    return false;
                }
            }
            return true;
        }

        /** Of the message that is being visited; those of its portion are read with it. */
        private Optional<EncodedSummary> summary() {

            return summaries.get(place);
        }

        private boolean fits(EmailFilter filter, EmailObject email) {
            return switch (filter) {
                case EmailFilter.And(var filters) -> filters.stream().allMatch(inner -> fits(inner, email));
                case EmailFilter.Or(var filters) -> filters.stream().anyMatch(inner -> fits(inner, email));
                case EmailFilter.Not(var filters) -> filters.stream().noneMatch(inner -> fits(inner, email));
                case EmailFilter.InMailbox(MailboxId mailbox) ->
                    email.mailboxes().contains(mailbox);
                case EmailFilter.InOther(Set<MailboxId> mailboxes) ->
                    email.mailboxes().stream().anyMatch(mailbox -> !mailboxes.contains(mailbox));
                case EmailFilter.Received(TimeRange range) -> range.contains(email.received());
                case EmailFilter.Size(long least, long below) -> email.octets() >= least && email.octets() < below;
                case EmailFilter.HasFlag(String flag) -> email.flags().contains(flag);
                case EmailFilter.ThreadHasFlag(String flag, boolean all) ->
                    all ? threads.allHave(email.thread(), flag) : threads.someHave(email.thread(), flag);
                case EmailFilter.HasAttachment _ ->
                    summary().filter(EncodedSummary::hasAttachment).isPresent();
                case EmailFilter.HasWords _ -> isHit(filter, email);
                case EmailFilter.HasHeader header -> isHit(filter, email) && hasHeader(header);
            };
        }

        private List<FoundEmails> hits(EmailFilter condition) {
            return found.getOrDefault(condition, List.of());
        }

        private boolean isHit(EmailFilter condition, EmailObject email) {
            return hits(condition).stream()
                    .allMatch(some -> some.test(email.id().value()));
        }

        private boolean hasHeader(EmailFilter.HasHeader wanted) {
            MessageRead read = summary()
                    .flatMap(EncodedSummary::header)
                    .<MessageRead>map(MessageRead.Found::new)
                    .orElseGet(() -> bytes.get(place));
            if (read instanceof MessageRead.Unavailable(String reason)) {
                throw new SearchNotReadyException(reason);
            }
            if (!(read instanceof MessageRead.Found(var beginning))) {
                return false;
            }
            return HeaderBlock.of(beginning).fields().stream()
                    .filter(field -> field.name().equalsIgnoreCase(wanted.name()))
                    .map(HeaderField::value)
                    .map(DecodedText::ofHeader)
                    .anyMatch(value -> LinearText.contains(LinearText.folded(value), wanted.folded()));
        }

        /** Takes one message; returns whether to go on. */
        private interface Visitor {
            boolean visit(EmailObject email);
        }

        /** Gathers the messages of the result in their order. */
        private final class Results {
            private final Longs emails = new Longs(workspace);
            private final Roaring64Bitmap seen = new Roaring64Bitmap();
            private final Optional<Long> knownTotal;
            private long total;

            Results(Optional<Long> knownTotal) {
                this.knownTotal = knownTotal;
            }

            void add(long email, long thread) {
                if (question.collapsesThreads) {
                    if (seen.contains(thread)) {
                        return;
                    }
                    seen.addLong(thread);
                }
                total++;
                if (!isFull()) {
                    emails.add(email);
                }
            }

            boolean wantsMore() {
                return !isFull() || knownTotal.isEmpty();
            }

            private boolean isFull() {
                return emails.size() >= question.most;
            }

            Found found() {
                return new Found(state, emails, isFull() ? knownTotal.orElse(total) : total);
            }
        }
    }
}
