package dev.agora.core.mail.query;

import dev.agora.core.mail.Bodies;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.ReadAhead;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mail.index.SortIndex;
import dev.agora.core.mail.objects.AccountView;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mail.objects.FlaggedEmails;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.objects.MailboxObject;
import dev.agora.core.mail.objects.ObjectChanges;
import dev.agora.core.mail.query.EmailQuery.Question;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Longs;
import dev.agora.core.runtime.Portions;
import dev.agora.core.runtime.SortedRows;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.Workspace;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * One query over one moment of an account. The latest or oldest of a mailbox are read as they are stored, and cost what is shown. Words, dates of arrival, flags and keywords
 * narrow down the messages that are looked at; other conditions look at each of those. Other orders do so once, and then have a {@link SortIndex}.
 * Valid only within {@link EmailQuery#run}.
 */
public final class QueryRun {

    /** The most messages that are read and sorted in place of a walk along the list, which takes no memory. */
    private static final int MOST_SORTED = 5_000;

    /** The most messages that are read to learn whether a keyword is common. */
    private static final int MOST_PROBED = 1_000;

    /** The most messages that are read to learn which ones a filter leaves out. */
    private static final int MOST_AVOIDED = 50_000;

    private static final int CHANGES_AT_ONCE = 1_000;
    private static final long OCTETS_OF_AN_ID = 64;

    private final MailObjects mail;
    private final AccountView view;
    private final Position state;

    /** Messages that came after {@link #state}. They are left out, and the client hears of them with the next changes. */
    private final Set<Long> late;

    private final Question question;
    private final QueryScope scope;
    private final FilterHits hits;
    private final MailboxIndexes indexes;
    private final Workspace workspace;
    private final ThreadFlags threads;

    /** What is read on demand of the portion that is being visited. */
    private ReadAhead<EmailObject, Optional<EncodedSummary>> summaries;

    private ReadAhead<EmailObject, MessageRead> bytes;

    /** The index of the message that is being visited. */
    private int place;

    /** Null until {@link #flagged()} has read them. */
    private @Nullable FlaggedEmails flagged;

    QueryRun(
            MailObjects mail,
            AccountView view,
            Position state,
            Question question,
            FilterHits hits,
            MailboxIndexes indexes,
            Workspace workspace) {
        this.mail = mail;
        this.indexes = indexes;
        this.view = view;
        this.bytes = mail.bytes(List.of());
        this.summaries = new ReadAhead<>(List.of(), _ -> 0, view::summaries);
        this.state = state;
        this.late = createdAfter(state, view, workspace);
        this.workspace = workspace;
        this.question = question;
        this.scope = QueryScope.of(question.filter());
        this.hits = hits;
        this.threads = new ThreadFlags(view::threads, workspace);
    }

    /** A copy of a whole mailbox may have run while the index was asked. */
    private static Set<Long> createdAfter(Position state, AccountView view, Workspace workspace) {
        Set<Long> created = new HashSet<>();
        Position reached = state;
        while (view.state(ChangeType.EMAIL).isAfter(reached)) {
            Turns.next();
            ObjectChanges page = view.changes(ChangeType.EMAIL, state, reached, CHANGES_AT_ONCE);
            workspace.take(page.created().size() * OCTETS_OF_AN_ID);
            created.addAll(page.created());
            reached = page.state();
        }
        return created;
    }

    /** The account as the query sees it. */
    public AccountView view() {
        return view;
    }

    /** The beginning of the result. */
    public Found find(Extent extent) {
        Gathering results = new Gathering(extent, question.collapsesThreads(), workspace);
        Optional<MailboxObject.Counts> counts =
                scope.mailbox().flatMap(view::mailbox).map(MailboxObject::counts);
        if (scope.isCounted() && !scope.hasFlags()) {
            counts.ifPresent(all -> results.knowTotal(question.collapsesThreads() ? all.threads() : all.emails()));
        }
        if (scope.isCounted() && scope.hasFlags() && !question.collapsesThreads()) {
            results.knowTotal(flagged().count());
        }
        long listed = counts.map(MailboxObject.Counts::emails).orElse(Long.MAX_VALUE);
        // Several walks pay only if they can stop early.
        for (Question part : results.mayStopEarly() && scope.isExact() ? question.parts() : List.of(question)) {
            QueryRun run =
                    part.equals(question) ? this : new QueryRun(mail, view, state, part, hits, indexes, workspace);
            run.gather(results, listed, scope.isCounted());
        }
        return results.found(state);
    }

    /** The result, if the account had only these messages. */
    public List<Long> among(Collection<Long> emails) {
        List<EmailId> ids = emails.stream().sorted().map(EmailId::new).toList();
        return resultOf(visitor -> visitFound(ids, EmailObject.PORTION, visitor));
    }

    /** The same for the messages of some threads, without those of {@code except}. */
    public List<Long> amongThreads(Set<ThreadId> some, Set<Long> except) {
        return resultOf(visitor -> visitAll(
                each -> view.threads(some, each),
                email -> except.contains(email.id().value()) || visitor.visit(email)));
    }

    private List<Long> resultOf(Consumer<Visitor> candidates) {
        Gathering results = new Gathering(Extent.ALL, question.collapsesThreads(), workspace);
        sorted(results, candidates);
        return results.found(state).emails().view(Long::valueOf);
    }

    /**
     * Picks the way that reads the fewest of the {@code listed} messages.
     *
     * @param isCounted whether the store has counted the result of which this may be a part
     */
    private void gather(Gathering results, long listed, boolean isCounted) {
        if (!results.wantsMore()) {
            return;
        }
        Optional<List<EmailId>> latest = hits.demanded(question.filter());
        Optional<List<EmailId>> withWords =
                latest.or(() -> hits.few(question.filter())).filter(ids -> ids.size() <= listed);
        if (withWords.isPresent() && (latest.isEmpty() || !question.isLatestFirst())) {
            sorted(results, visitor -> visitFound(withWords.get(), EmailObject.PORTION, visitor));
        } else if (withWords.isPresent()) {
            ordered(
                    results,
                    visitor ->
                            visitFound(withWords.get(), Math.clamp(results.needed(), 1, EmailObject.PORTION), visitor));
        } else if (!sortsFew(results, listed)) {
            gatherMany(results, listed, isCounted);
        }
    }

    /** Sorts all messages that can fit, if the filter demands a mark that few have. Else it returns false. */
    private boolean sortsFew(Gathering results, long listed) {
        Optional<FlaggedEmails> marked = marked(results, listed).filter(some -> isQuickerToSort(some, results, listed));
        if (marked.isPresent()) {
            sorted(results, visitor -> visitAll(marked.get()::forEach, visitor));
            return true;
        }
        Optional<Set<ThreadId>> ofThreads = flaggedThreads(results, listed);
        ofThreads.ifPresent(some -> sorted(results, visitor -> visitAll(each -> view.threads(some, each), visitor)));
        return ofThreads.isPresent();
    }

    private void gatherMany(Gathering results, long listed, boolean isCounted) {
        Optional<Roaring64Bitmap> unfit = question.isByArrival() ? unfit(results, listed) : Optional.empty();
        if (unfit.isPresent()) {
            stored(results, unfit.get());
        } else if (isCounted && isWorthAnIndex()) {
            indexed(results, scope.mailbox().orElseThrow(), listed);
        } else {
            ordered(results, this::visitListed);
        }
    }

    /** A walk along a list of {@code n}, of which {@code k} have the flags, reads about {@code n / k} messages for each that it finds. */
    private boolean isQuickerToSort(FlaggedEmails some, Gathering results, long listed) {
        // Nobody knows how far down an anchor lies, so a walk is tried when half of the list has the flags.
        double most = results.mayStopEarly() ? listed / 4.0 : listed;
        double needed = question.isByArrival() ? Math.min(results.needed(), most) : listed;
        return some.count() <= Math.min(MOST_SORTED, Math.sqrt(needed * listed));
    }

    private boolean isWorthAnIndex() {
        return question.hasOwnFixedOrder()
                && scope.mailbox().flatMap(view::mailbox).isPresent()
                && flagged().count() >= MailboxIndexes.FEWEST_MESSAGES;
    }

    private FlaggedEmails flagged() {
        if (flagged == null) {
            flagged = view.flagged(scope.mailbox(), scope.with(), scope.without());
        }
        return flagged;
    }

    /** The messages that have the flags which the filter demands, or those that have its keyword, whichever are fewer. */
    private Optional<FlaggedEmails> marked(Gathering results, long listed) {
        Optional<FlaggedEmails> byFlags = scope.hasFlags() ? Optional.of(flagged()) : Optional.empty();
        // A first index of a keyword reads the whole mailbox.
        long mostRead = byFlags.filter(some -> isQuickerToSort(some, results, listed))
                .map(FlaggedEmails::count)
                .orElse(Long.MAX_VALUE);
        return QueryScope.keyword(question.filter())
                .filter(_ -> scope.received().equals(TimeRange.ALL) && hasMoreThan(byFlags, EmailObject.PORTION))
                .filter(keyword -> !isCommon(keyword, results))
                .flatMap(keyword -> view.withKeyword(scope.mailbox(), keyword, indexes, mostRead))
                .filter(some -> hasMoreThan(byFlags, some.count()))
                .or(() -> byFlags);
    }

    /** Without a set, all messages are meant. */
    private static boolean hasMoreThan(Optional<FlaggedEmails> some, long count) {
        return some.map(known -> known.count() > count).orElse(true);
    }

    /**
     * The messages of the stored list that do not fit, as those in the trash under "all mail". Empty when any message may be one of them, or when they may be more
     * than a walk would read.
     */
    private Optional<Roaring64Bitmap> unfit(Gathering results, long listed) {
        long walked = scope.received().equals(TimeRange.ALL) ? Math.min(results.surelyNeeded(), listed) : 0;
        return QueryScope.avoided(question.filter())
                .filter(avoided -> holdAtMost(avoided, Math.min(walked, MOST_AVOIDED)))
                .map(avoided -> {
                    Roaring64Bitmap unfit = new Roaring64Bitmap();
                    for (MailboxId mailbox : avoided) {
                        visitAll(view.flagged(Optional.of(mailbox), Set.of(), Set.of())::forEach, email -> {
                            if (!fits(question.filter(), email)) {
                                unfit.addLong(email.id().value());
                            }
                            return true;
                        });
                    }
                    return unfit;
                });
    }

    /** A mailbox that is being deleted is not found, and may hold any number. */
    private boolean holdAtMost(List<MailboxId> mailboxes, long messages) {
        List<MailboxObject> found = view.mailboxes(mailboxes);
        return found.size() == mailboxes.size()
                && found.stream()
                                .mapToLong(mailbox -> mailbox.counts().emails())
                                .sum()
                        <= messages;
    }

    /** Whether the beginning of the list has as many messages with a keyword as are needed. */
    private boolean isCommon(String keyword, Gathering results) {
        if (!question.isByArrival() || results.needed() > MOST_PROBED / 2) {
            return false;
        }
        int[] left = {Math.max(EmailObject.PORTION, 2 * results.needed())};
        int[] found = {0};
        visitListed(email -> {
            found[0] += email.flags().contains(keyword) ? 1 : 0;
            return --left[0] > 0;
        });
        return found[0] >= results.needed();
    }

    /** The threads that can fit, when the filter demands a system flag in the thread and few messages have it. */
    private Optional<Set<ThreadId>> flaggedThreads(Gathering results, long listed) {
        return QueryScope.flagInThread(question.filter())
                .map(flag -> view.flagged(Optional.empty(), Set.of(flag), Set.of()))
                .filter(some -> isQuickerToSort(some, results, listed))
                .map(FlaggedEmails::threads);
    }

    /** Visits the stored list, from its oldest end if the question wants that. */
    private void walk(AccountView.Visitor visitor) {
        if (question.isByArrival() && !question.isLatestFirst()) {
            view.listOldestFirst(scope.mailbox(), scope.received(), visitor);
        } else {
            view.list(scope.mailbox(), scope.received(), visitor);
        }
    }

    private void stored(Gathering results, Roaring64Bitmap unfit) {
        walk((email, thread) -> {
            Turns.next();
            if (!unfit.contains(email.value())) {
                results.add(email.value(), thread.value());
            }
            return results.wantsMore();
        });
    }

    /** Brings the mailbox's index of this order up to date, and then reads only the messages that are wanted. */
    private void indexed(Gathering results, MailboxId mailbox, long listed) {
        SortIndex order = indexes.of(() -> view.indexName(mailbox), listed, workspace)
                .order(question.sort(), flagged().in(mailbox), uids -> sort(mailbox, uids));
        int size = scope.isExact() ? Math.clamp(results.needed(), 1, EmailObject.PORTION) : EmailObject.PORTION;
        Portions<Long> portions = new Portions<>(size, uids -> {
            Map<Long, EmailObject> read = new HashMap<>();
            UidSet some = UidSet.of(uids.stream().mapToLong(Long::longValue).toArray());
            view.emails(mailbox, some, (uid, email) -> read.put(uid.value(), email));
            return visit(
                    uids.stream()
                            .flatMap(uid -> Stream.ofNullable(read.get(uid)))
                            .toList(),
                    adding(results));
        });
        var _ = order.uids().allMatch(portions::add);
        portions.flush();
    }

    /** See {@link SortIndex.Sorter}. */
    private int[] sort(MailboxId mailbox, UidSet uids) {
        EmailOrder order = new EmailOrder(question.sort(), _ -> summary(), threads);
        SortedRows rows = new SortedRows(workspace);
        Longs read = new Longs(workspace);
        visitAll(
                each -> view.emails(mailbox, uids, (uid, email) -> {
                    read.add(uid.value());
                    each.accept(email);
                }),
                email -> {
                    order.addKeys(rows, email);
                    rows.end(email.id().value());
                    return true;
                });
        int[] sorted = rows.order();
        Arrays.setAll(sorted, at -> (int) read.get(sorted[at]));
        return sorted;
    }

    /** Takes candidates that come in the order of {@link #walk}. */
    private void ordered(Gathering results, Consumer<Visitor> candidates) {
        if (question.isByArrival()) {
            candidates.accept(adding(results));
        } else {
            sorted(results, candidates);
        }
    }

    private Visitor adding(Gathering results) {
        return email -> {
            if (fits(question.filter(), email)) {
                results.add(email.id().value(), email.thread().value());
            }
            return results.wantsMore();
        };
    }

    private void sorted(Gathering results, Consumer<Visitor> candidates) {
        EmailOrder order = new EmailOrder(question.sort(), _ -> summary(), threads);
        SortedRows rows = new SortedRows(workspace);
        candidates.accept(email -> {
            if (fits(question.filter(), email)) {
                order.addKeys(rows, email);
                rows.number(email.id().value(), false);
                rows.end(email.thread().value());
            }
            return true;
        });

        for (int row : rows.order()) {
            results.add(rows.fromEnd(row, 1), rows.fromEnd(row, 0));
        }
    }

    private void visitFound(List<EmailId> ids, int size, Visitor visitor) {
        boolean goesOn = true;
        for (int from = 0; goesOn && from < ids.size(); from += size) {
            goesOn = visit(view.emails(ids.subList(from, Math.min(from + size, ids.size()))), visitor);
        }
    }

    private void visitListed(Visitor visitor) {
        Portions<EmailId> portions = new Portions<>(EmailObject.PORTION, ids -> visit(view.emails(ids), visitor));
        walk((email, _) -> {
            Turns.next();
            return !hits.mayFit(question.filter(), email) || portions.add(email);
        });
        portions.flush();
    }

    private void visitAll(Consumer<Consumer<EmailObject>> source, Visitor visitor) {
        Portions<EmailObject> portions = new Portions<>(EmailObject.PORTION, emails -> visit(emails, visitor));
        source.accept(portions::add);
        portions.flush();
    }

    private boolean visit(List<EmailObject> emails, Visitor visitor) {
        summaries = new ReadAhead<>(emails, email -> Bodies.storedHeaderOctets(email.octets()), view::summaries);
        bytes = mail.bytes(emails);
        threads.expect(emails);
        long octets = EmailObject.heapOctets(emails);
        workspace.take(octets);
        boolean goesOn = true;
        for (place = 0; goesOn && place < emails.size(); place++) {
            EmailObject email = emails.get(place);
            Turns.next();
            goesOn = late.contains(email.id().value()) || visitor.visit(email);
        }
        workspace.release(octets);
        return goesOn;
    }

    /** Of the message that is being visited; those of its portion are read with it. */
    private Optional<EncodedSummary> summary() {
        return summaries.get(place);
    }

    private boolean fits(EmailFilter filter, EmailObject email) {
        return switch (filter) {
            case EmailFilter.And(var filters) -> filters.stream().allMatch(inner -> fits(inner, email));
            case EmailFilter.Or(var filters) -> filters.stream().anyMatch(inner -> fits(inner, email));
            case EmailFilter.Not(var filters) ->
                hits.mayFit(filter, email.id()) && filters.stream().noneMatch(inner -> fits(inner, email));
            case EmailFilter.InMailbox(MailboxId mailbox) -> email.mailboxes().contains(mailbox);
            case EmailFilter.InOther(Set<MailboxId> mailboxes) ->
                email.mailboxes().stream().anyMatch(mailbox -> !mailboxes.contains(mailbox));
            case EmailFilter.Received(TimeRange range) -> range.contains(email.received());
            case EmailFilter.Size(long least, long below) -> email.octets() >= least && email.octets() < below;
            case EmailFilter.HasFlag(String flag) -> email.flags().contains(flag);
            case EmailFilter.ThreadHasFlag(String flag, boolean all) ->
                all ? threads.allHave(email.thread(), flag) : threads.someHave(email.thread(), flag);
            case EmailFilter.HasAttachment _ ->
                summary().filter(EncodedSummary::hasAttachment).isPresent();
            case EmailFilter.HasWords _ -> hits.mayFit(filter, email.id());
            case EmailFilter.HasHeader header -> hits.mayFit(filter, email.id()) && hasHeader(header);
        };
    }

    private boolean hasHeader(EmailFilter.HasHeader wanted) {
        MessageRead read = summary()
                .flatMap(stored -> stored.fields(wanted.name()))
                .<MessageRead>map(header -> new MessageRead.Found(header, false))
                .orElseGet(() -> bytes.get(place));
        if (read instanceof MessageRead.Unavailable(String reason)) {
            throw new SearchNotReadyException(reason);
        }
        if (!(read instanceof MessageRead.Found(var beginning, var _))) {
            return false;
        }
        Turns.next();
        return Turns.whole(() -> HeaderBlock.of(beginning).fields().stream()
                .filter(field -> field.name().equalsIgnoreCase(wanted.name()))
                .map(HeaderField::value)
                .map(DecodedText::ofHeader)
                .anyMatch(wanted::fits));
    }

    /** Takes one message; returns whether to go on. */
    private interface Visitor {
        boolean visit(EmailObject email);
    }
}
