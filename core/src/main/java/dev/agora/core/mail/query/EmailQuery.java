package dev.agora.core.mail.query;

import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.objects.MailboxObject;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.Longs;
import dev.agora.core.runtime.SortedRows;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.search.WordSearch;
import dev.agora.core.search.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Runs queries over the messages of accounts. The list that clients ask for most, the latest of a mailbox, is read as it is stored and costs what is shown;
 * others look at each message of the mailbox or the account. Safe for all threads; may wait for the search index.
 */
public final class EmailQuery {
    /** Messages that are read at once. */
    private static final int PORTION = 500;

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
        /** Copies the list. */
        public Question {
            sort = List.copyOf(sort);
        }

        /** Whether the stored order is the wanted one: the latest first. */
        private boolean isByArrival() {
            return sort.isEmpty()
                    || (sort.size() == 1
                            && sort.getFirst().property() == EmailSort.Property.RECEIVED_AT
                            && !sort.getFirst().isAscending());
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
        List<Words> wanted = allWords(question.filter);
        // The index answers for this state at least. Mail may arrive before the view below is opened.
        Optional<Position> searched =
                wanted.isEmpty() ? Optional.empty() : mail.read(account, view -> view.state(ChangeType.EMAIL));
        Map<Words, FoundEmails> found = new HashMap<>();
        for (Words words : wanted) {
            found.put(words, search.find(account, words, searchWait).orElseThrow(SearchNotReadyException::new));
        }
        return mail.read(account, view -> {
            Position state = searched.orElseGet(() -> view.state(ChangeType.EMAIL));
            return then.apply(view, new Run(view, state, question, found, workspace).run());
        });
    }

    private static List<Words> allWords(EmailFilter filter) {
        List<Words> words = new ArrayList<>();
        switch (filter) {
            case EmailFilter.And(var inner) -> inner.forEach(one -> words.addAll(allWords(one)));
            case EmailFilter.Or(var inner) -> inner.forEach(one -> words.addAll(allWords(one)));
            case EmailFilter.Not(var inner) -> inner.forEach(one -> words.addAll(allWords(one)));
            case EmailFilter.HasWords(Words own) -> words.add(own);
            case EmailFilter.HasHeader header -> words.add(header.hint());
            case EmailFilter.InMailbox _,
                    EmailFilter.InOther _,
                    EmailFilter.Received _,
                    EmailFilter.Size _,
                    EmailFilter.HasFlag _,
                    EmailFilter.ThreadHasFlag _,
                    EmailFilter.HasAttachment _ -> {}
        }
        return words;
    }

    /** One query over one moment of an account. */
    private final class Run {
        private final AccountView view;
        private final Position state;

        /** Messages that came after {@link #state}. They are left out, and the client hears of them with the next changes. */
        private final Set<Long> late;

        private final Question question;
        private final Map<Words, FoundEmails> found;
        private final Workspace workspace;
        private final ThreadFlags threads;
        private final Turns turns = new Turns();
        private final Map<EmailId, Optional<Summary>> summaries = new HashMap<>();
        private List<EmailObject> visited = List.of();

        Run(AccountView view, Position state, Question question, Map<Words, FoundEmails> found, Workspace workspace) {
            this.view = view;
            this.state = state;
            this.late = view.state(ChangeType.EMAIL).isAfter(state)
                    ? Set.copyOf(view.changes(ChangeType.EMAIL, state).created())
                    : Set.of();
            this.workspace = workspace;
            this.question = question;
            this.found = found;
            this.threads = new ThreadFlags(view::thread, workspace);
        }

        Found run() {
            Optional<MailboxId> mailbox = mailbox(question.filter);
            boolean fitsAll = mailbox.isPresent()
                    ? question.filter instanceof EmailFilter.InMailbox
                    : question.filter instanceof EmailFilter.And(var none) && none.isEmpty();
            if (question.isByArrival()) {
                return fitsAll ? stored(mailbox) : filtered(mailbox);
            }
            return sorted(mailbox);
        }

        /** The mailbox that holds all messages of the result, if the filter names one. */
        private static Optional<MailboxId> mailbox(EmailFilter filter) {
            return switch (filter) {
                case EmailFilter.InMailbox(MailboxId mailbox) -> Optional.of(mailbox);
                case EmailFilter.And(var filters) ->
                    filters.stream().flatMap(inner -> mailbox(inner).stream()).findFirst();
                default -> Optional.empty();
            };
        }

        private Found stored(Optional<MailboxId> mailbox) {
            Results results = new Results();
            Optional<Long> known = question.counts ? total(mailbox) : Optional.of(0L);
            view.list(mailbox, (email, thread) -> {
                turns.next();
                results.add(email.value(), thread.value());
                return !results.isFull() || known.isEmpty();
            });
            return results.found(results.isFull() ? known.orElse(results.total) : results.total);
        }

        /** How many a mailbox holds, as its row says. */
        private Optional<Long> total(Optional<MailboxId> mailbox) {
            return mailbox.map(id -> view.mailbox(id)
                    .map(MailboxObject::counts)
                    .map(counts -> question.collapsesThreads ? counts.threads() : counts.emails())
                    .orElse(0L));
        }

        private Found filtered(Optional<MailboxId> mailbox) {
            Results results = new Results();
            candidates(mailbox, email -> {
                if (fits(question.filter, email)) {
                    results.add(email.id().value(), email.thread().value());
                }
                return question.counts || !results.isFull();
            });
            return results.found(results.total);
        }

        private Found sorted(Optional<MailboxId> mailbox) {
            EmailOrder order = new EmailOrder(question.sort, this::summary, threads);
            SortedRows rows = new SortedRows(workspace);
            candidates(mailbox, email -> {
                if (fits(question.filter, email)) {
                    order.addKeys(rows, email);
                    rows.number(email.id().value(), false);
                    rows.end(email.thread().value());
                }
                return true;
            });
            Results results = new Results();
            for (int row : rows.order()) {
                results.add(rows.fromEnd(row, 1), rows.fromEnd(row, 0));
            }
            return results.found(results.total);
        }

        /** Visits, the latest first, all messages that may fit: those with the words of the filter, or those of the list when it is shorter. */
        private void candidates(Optional<MailboxId> mailbox, Visitor visitor) {
            long listed = mailbox.flatMap(view::mailbox)
                    .map(box -> box.counts().emails())
                    .orElse(Long.MAX_VALUE);
            Optional<List<EmailId>> withWords = withWords(question.filter).filter(ids -> ids.size() <= listed);
            if (withWords.isPresent()) {
                List<EmailId> ids = withWords.get();
                int size = Math.clamp(question.most, 1, PORTION);
                boolean goesOn = true;
                for (int from = 0; goesOn && from < ids.size(); from += size) {
                    goesOn = visit(view.emails(ids.subList(from, Math.min(from + size, ids.size()))), visitor);
                }
                return;
            }
            List<EmailId> portion = new ArrayList<>();
            boolean[] goesOn = {true};
            view.list(mailbox, (email, thread) -> {
                portion.add(email);
                if (portion.size() == PORTION) {
                    goesOn[0] = visit(view.emails(portion), visitor);
                    portion.clear();
                }
                return goesOn[0];
            });
            if (goesOn[0]) {
                visit(view.emails(portion), visitor);
            }
        }

        private Optional<List<EmailId>> withWords(EmailFilter filter) {
            return switch (filter) {
                case EmailFilter.And(var filters) ->
                    filters.stream().flatMap(inner -> withWords(inner).stream()).findFirst();
                case EmailFilter.HasWords(Words words) ->
                    Optional.ofNullable(found.get(words)).flatMap(FoundEmails::latest);
                default -> Optional.empty();
            };
        }

        private boolean visit(List<EmailObject> emails, Visitor visitor) {
            visited = emails;
            summaries.clear();
            for (EmailObject email : emails) {
                turns.next();
                if (!late.contains(email.id().value()) && !visitor.visit(email)) {
                    return false;
                }
            }
            return true;
        }

        /** Of a message that is being visited; those of its portion are read with it. */
        private Optional<Summary> summary(EmailObject email) {
            if (summaries.isEmpty()) {
                Iterator<Optional<Summary>> read = view.summaries(visited).iterator();
                visited.forEach(each -> summaries.put(each.id(), read.next()));
            }
            return Objects.requireNonNull(summaries.get(email.id()));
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
                case EmailFilter.Received(var from, var before) ->
                    from.filter(email.received()::isBefore).isEmpty()
                            && before.filter(end -> !email.received().isBefore(end))
                                    .isEmpty();
                case EmailFilter.Size(long least, long below) -> email.octets() >= least && email.octets() < below;
                case EmailFilter.HasFlag(String flag) -> email.flags().contains(flag);
                case EmailFilter.ThreadHasFlag(String flag, boolean all) ->
                    all ? threads.allHave(email.thread(), flag) : threads.someHave(email.thread(), flag);
                case EmailFilter.HasAttachment _ ->
                    summary(email).filter(Summary::hasAttachment).isPresent();
                case EmailFilter.HasWords(Words words) -> has(words, email);
                case EmailFilter.HasHeader header -> has(header.hint(), email) && hasHeader(header, email);
            };
        }

        private boolean has(Words words, EmailObject email) {
            FoundEmails ids = found.get(words);
            return ids != null && ids.test(email.id().value());
        }

        private boolean hasHeader(EmailFilter.HasHeader wanted, EmailObject email) {
            MessageRead read = mail.bytes(email);
            if (read instanceof MessageRead.Unavailable(String reason)) {
                throw new SearchNotReadyException(reason);
            }
            if (!(read instanceof MessageRead.Found(var bytes))) {
                return false;
            }
            return HeaderBlock.of(bytes).fields().stream()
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
            private long total;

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

            boolean isFull() {
                return emails.size() >= question.most;
            }

            Found found(long all) {
                return new Found(state, emails, all);
            }
        }
    }
}
