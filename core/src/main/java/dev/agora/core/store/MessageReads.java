package dev.agora.core.store;

import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Portions;
import dev.agora.core.runtime.Turns;
import dev.agora.core.store.row.EmailCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.UidBlock;
import dev.agora.core.store.row.UidBlock.Bit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Reads one account's messages from one snapshot, valid as long as the underlying reader. */
public final class MessageReads {
    /** Rows that are asked for together. */
    private static final int PORTION = 500;
    /** So many messages are read to learn their UIDs; for more, the UIDs are scanned. */
    private static final int MOST_LOOKED_UP = 5_000;

    /** Rows that a scan passes before it seeks the next wanted one. */
    private static final int MOST_PASSED = 32;

    /** Messages that are decoded together. One with all its keywords takes 40 KB. */
    private static final int WHOLE_ROWS = 200;

    private static final int WAITING_ROWS = 64;

    /** An old inbox has few messages in a wide range of UIDs, and a scan steps over each deleted row until a compaction drops it. */
    private static final long SPARSE = 16;

    private final StateReader state;
    private final AccountId account;

    /** Reads the messages of {@code account} from {@code state}. */
    public MessageReads(StateReader state, AccountId account) {
        this.state = state;
        this.account = account;
    }

    /** A message, also one that was removed and is not purged. */
    public Optional<StoredEmail> email(EmailId id) {
        return state.find(Table.EMAILS, Keys.email(account, id)).map(row -> EmailCodec.email(id, row));
    }

    /** The message that has, or had, a UID. */
    public Optional<StoredEmail> email(MailboxId mailbox, Uid uid) {
        byte[] id = state.get(Table.UIDS, Keys.uid(account, mailbox, uid.value()));
        return id == null ? Optional.empty() : email(new EmailId(Keys.number(id)));
    }

    /** The message that has this UID now; empty when it has left the mailbox. */
    public Optional<StoredEmail> present(MailboxId mailbox, Uid uid) {
        return email(mailbox, uid)
                .filter(found -> found.in(mailbox)
                        .filter(place -> place.uid().equals(uid))
                        .isPresent());
    }

    /** Visits the messages that have, or had, these UIDs, in ascending order, until the visitor returns false. */
    public void emails(MailboxId mailbox, UidSet uids, EmailVisitor visitor) {
        emails(mailbox, uids, PORTION, visitor);
    }

    /** The same for a visitor that waits for its turns. Few rows are in memory meanwhile. */
    public void emailsInTurns(MailboxId mailbox, UidSet uids, EmailVisitor visitor) {
        emails(mailbox, uids, WAITING_ROWS, visitor);
    }

    private void emails(MailboxId mailbox, UidSet uids, int together, EmailVisitor visitor) {
        PrimitiveIterator.OfLong all = uids.iterator();
        boolean goesOn = true;
        while (goesOn && all.hasNext()) {
            List<Uid> portion = new ArrayList<>();
            List<byte[]> keys = new ArrayList<>();
            while (all.hasNext() && keys.size() < together) {
                long uid = all.nextLong();
                portion.add(new Uid(uid));
                keys.add(Keys.uid(account, mailbox, uid));
            }
            goesOn = visit(portion, state.getAll(Table.UIDS, keys), visitor);
        }
    }

    private boolean visit(List<Uid> uids, List<byte @Nullable []> ids, EmailVisitor visitor) {
        List<Uid> known = new ArrayList<>();
        List<EmailId> emails = new ArrayList<>();
        for (int index = 0; index < uids.size(); index++) {
            byte[] id = ids.get(index);
            if (id != null) {
                known.add(uids.get(index));
                emails.add(new EmailId(Keys.number(id)));
            }
        }
        List<byte @Nullable []> rows = state.getAll(
                Table.EMAILS,
                emails.stream().map(email -> Keys.email(account, email)).toList());
        for (int index = 0; index < known.size(); index++) {
            byte[] row = rows.get(index);
            if (row != null && !visitor.email(known.get(index), EmailCodec.email(emails.get(index), row))) {
                return false;
            }
        }
        return true;
    }

    /** Takes one message with its UID; returns whether to go on. */
    @FunctionalInterface
    public interface EmailVisitor {
        /** Takes one message. */
        boolean email(Uid uid, StoredEmail email);
    }

    /** Those of {@code uids} whose messages have ids that pass, without reading the messages. */
    public UidSet uids(MailboxId mailbox, UidSet uids, LongPredicate emails) {
        if (uids.isEmpty()) {
            return uids;
        }
        UidSet.Builder passed = new UidSet.Builder();
        if (uids.size() <= MOST_LOOKED_UP && uids.last() - uids.first() > SPARSE * uids.size()) {
            List<byte[]> keys = uids.toList().stream()
                    .map(uid -> Keys.uid(account, mailbox, uid.value()))
                    .toList();
            List<byte @Nullable []> rows = state.getAll(Table.UIDS, keys);
            for (int index = 0; index < keys.size(); index++) {
                byte[] email = rows.get(index);
                if (email != null && emails.test(Keys.number(email))) {
                    passed.add(Keys.uidOf(keys.get(index)));
                }
            }
            return passed.build();
        }
        byte[] from = Keys.uid(account, mailbox, uids.first());
        state.scan(Table.UIDS, from, Keys.after(Keys.uid(account, mailbox, uids.last())), (key, email) -> {
            Turns.next();
            if (emails.test(Keys.number(email))) {
                passed.add(Keys.uidOf(key));
            }
            return true;
        });
        return passed.build().and(uids);
    }

    /** UIDs of those of some messages that are in a mailbox. */
    public UidSet uids(MailboxId mailbox, List<EmailId> some) {
        return lookUp(mailbox, some::forEach);
    }

    /** The same for the messages of a thread. */
    public UidSet uids(MailboxId mailbox, ThreadId thread) {
        return lookUp(mailbox, each -> threads(Set.of(thread), each));
    }

    private UidSet lookUp(MailboxId mailbox, Consumer<Consumer<EmailId>> source) {
        UidSet.Builder uids = new UidSet.Builder();
        Portions<EmailId> portions = new Portions<>(WHOLE_ROWS, ids -> {
            Turns.next();
            emails(ids)
                    .forEach(email -> email.in(mailbox)
                            .ifPresent(place -> uids.add(place.uid().value())));
            return true;
        });
        source.accept(portions::add);
        portions.flush();
        return uids.build();
    }

    /** Messages in ascending order of id, from {@code first} on, at most {@code most}. */
    public List<StoredEmail> from(EmailId first, int most) {
        byte[] from = Keys.email(account, first);
        byte[] end = Keys.after(Keys.account(account));
        return state.list(Table.EMAILS, from, end, most, (key, row) -> EmailCodec.email(Keys.emailOf(key), row));
    }

    /** Messages by their ids, in that order; those that do not exist any more are left out. */
    public List<StoredEmail> emails(List<EmailId> ids) {
        List<byte @Nullable []> rows = state.getAll(
                Table.EMAILS, ids.stream().map(id -> Keys.email(account, id)).toList());
        List<StoredEmail> emails = new ArrayList<>();
        for (int index = 0; index < ids.size(); index++) {
            byte[] row = rows.get(index);
            if (row != null) {
                emails.add(EmailCodec.email(ids.get(index), row));
            }
        }
        return emails;
    }

    /** The messages of a mailbox, or all, without {@code \Deleted}. */
    public ArrivalList list(Optional<MailboxId> mailbox) {
        return new ArrivalList(state, instant -> Keys.listedBefore(account, mailbox, instant));
    }

    /** Visits the messages of threads until they are purged, in ascending order of thread and id. Threads that lie near each other share a scan. */
    public void threads(Set<ThreadId> threads, Consumer<EmailId> visitor) {
        NavigableSet<ThreadId> left = new TreeSet<>(threads);
        while (!left.isEmpty()) {
            left.headSet(scanThreads(left, visitor), true).clear();
        }
    }

    /** Scans from the first of the threads until many rows in succession belong to others. Returns the thread that it came to. */
    private ThreadId scanThreads(NavigableSet<ThreadId> threads, Consumer<EmailId> visitor) {
        ThreadId[] reached = {threads.last()};
        int[] passed = {0};
        byte[] end = Keys.after(Keys.thread(account, threads.last()));
        state.scan(Table.THREAD_PARTS, Keys.thread(account, threads.first()), end, (part, _) -> {
            ThreadId thread = Keys.threadOf(part);
            if (threads.contains(thread)) {
                passed[0] = 0;
                if (Keys.threadKeyIn(part).isEmpty()) {
                    visitor.accept(Keys.threadEmailIn(part));
                }
            } else if (++passed[0] == MOST_PASSED) {
                reached[0] = thread;
                return false;
            }
            return true;
        });
        return reached[0];
    }

    /** The first message with these bytes that passes a test; those behind it are not read. */
    public Optional<StoredEmail> firstOf(BlobId blob, Predicate<StoredEmail> test) {
        List<StoredEmail> found = new ArrayList<>();
        state.scanPrefix(Table.BLOB_USES, Keys.blobUses(blob, account), (key, use) -> {
            Turns.next();
            long email = Keys.usedBy(key);
            if (email > 0) {
                email(new EmailId(email)).filter(test).ifPresent(found::add);
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /**
     * The summaries of messages, in that order; empty where a message is gone.
     *
     * @param prefix gives the header lines that were put before a message's blob
     */
    public <M> List<Optional<EncodedSummary>> summaries(
            List<M> messages, Function<M, EmailId> id, Function<M, byte[]> prefix) {
        List<byte @Nullable []> rows = state.getAll(
                Table.SUMMARIES,
                messages.stream()
                        .map(message -> Keys.email(account, id.apply(message)))
                        .toList());
        return IntStream.range(0, rows.size())
                .mapToObj(index -> Optional.ofNullable(rows.get(index))
                        .map(row -> new EncodedSummary(row, prefix.apply(messages.get(index)))))
                .toList();
    }

    /** UIDs of a mailbox from {@code first} on whose messages have a bit. */
    public UidSet uids(MailboxId mailbox, Bit bit, long first) {
        return uids(mailbox, bit, first, Uid.MAX);
    }

    /** The same up to {@code last}. Reads only the rows of that range. */
    public UidSet uids(MailboxId mailbox, Bit bit, long first, long last) {
        UidSet.Builder uids = new UidSet.Builder();
        byte[] from = Keys.uid(account, mailbox, UidBlock.numberOf(first));
        state.scan(Table.UID_MAPS, from, Keys.after(Keys.mailbox(account, mailbox)), (key, row) -> {
            UidBlock.decode(row).addTo(uids, bit, (int) Keys.uidOf(key));
            return Keys.uidOf(key) < UidBlock.numberOf(last);
        });
        UidSet found = uids.build();
        return found.first() < first || found.last() > last ? found.within(first, last) : found;
    }

    /** Those of {@code uids} whose messages have a bit. */
    private UidSet among(MailboxId mailbox, Bit bit, UidSet uids) {
        return uids(mailbox, bit, uids.first(), uids.last()).and(uids);
    }

    /** By mailbox, for one or for all: the UIDs of the messages that have each bit of {@code with} and none of {@code without}. */
    public Map<MailboxId, UidSet> uids(Optional<MailboxId> mailbox, Set<Bit> with, Set<Bit> without) {
        Map<MailboxId, UidSet.Builder> found = new HashMap<>();
        byte[] prefix = mailbox.map(one -> Keys.mailbox(account, one)).orElseGet(() -> Keys.account(account));
        state.scanPrefix(Table.UID_MAPS, prefix, (key, row) -> {
            UidSet.Builder uids = found.computeIfAbsent(Keys.mailboxOf(key), _ -> new UidSet.Builder());
            UidBlock.decode(row).addTo(uids, with, without, (int) Keys.uidOf(key));
            return true;
        });
        return found.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().build()));
    }

    /** UIDs that left a mailbox after the position {@code since}, up to and with {@code upTo}; where that is forgotten, all that it had and has no more. */
    public UidSet vanished(MailboxId mailbox, Position since, Position upTo) {
        byte[] forgotten = state.get(Table.VANISHED, Keys.vanished(account, mailbox, Position.NONE, 0));
        if (forgotten != null && Keys.number(forgotten) > since.value()) {
            // RFC 7162 §3.2.6: who asks for more than is remembered is told of all that were expunged.
            return absent(mailbox);
        }
        UidSet.Builder uids = new UidSet.Builder();
        if (upTo.isAfter(since)) {
            byte[] from = Keys.vanished(account, mailbox, next(since), 0);
            state.scan(Table.VANISHED, from, Keys.vanished(account, mailbox, next(upTo), 0), (key, empty) -> {
                uids.add(Keys.vanishedUid(key));
                return true;
            });
        }
        return uids.build();
    }

    /** All UIDs below a mailbox's next one that no message has. */
    public UidSet absent(MailboxId mailbox) {
        long next = new MailReads(state)
                .mailbox(account, mailbox)
                .map(found -> found.uids().next())
                .orElse(1L);
        return UidSet.range(1, next - 1).without(uids(mailbox, Bit.PRESENT, 1));
    }

    /**
     * Visits the messages that changed after a position, in the order of their last change, until the visitor returns false.
     *
     * @param known positions, ascending; messages that changed there last are passed over without being read
     */
    public void changedSince(Position position, List<PositionRange> known, Predicate<StoredEmail> visitor) {
        Position since = position;
        boolean goesOn = true;
        for (PositionRange range : known) {
            goesOn = goesOn && changedBetween(since, range.first(), Long.MAX_VALUE, visitor);
            since = range.last().isAfter(since) ? range.last() : since;
        }
        if (goesOn) {
            changedBetween(since, new Position(Long.MAX_VALUE), Long.MAX_VALUE, visitor);
        }
    }

    /** Narrows {@code uids} to those whose messages may have changed after a position. If the mailbox has changed, that costs what changed in the account; where that is much, all of them are left. */
    public UidSet changedAmong(MailboxId mailbox, UidSet uids, Position since) {
        UidSet gone = uids.without(among(mailbox, Bit.PRESENT, uids));
        if (new MailReads(state)
                .mailbox(account, mailbox)
                .filter(found -> found.changes().messages().isAfter(since))
                .isEmpty()) {
            return gone;
        }
        UidSet.Builder changed = new UidSet.Builder();
        Position end = new Position(Long.MAX_VALUE);
        boolean isAll = changedBetween(since, end, uids.size() / 2, email -> {
            Turns.next();
            email.in(mailbox).ifPresent(place -> changed.add(place.uid().value()));
            return true;
        });
        // The log of changes forgets messages with \Deleted, and names no UID of those that left.
        return isAll
                ? uids.and(changed.build().or(among(mailbox, Bit.DELETED, uids)))
                        .or(gone)
                : uids;
    }

    /** Those of {@code uids} whose messages were received within a range; empty when the range holds far more, so that reading them is cheaper. */
    public Optional<UidSet> receivedAmong(MailboxId mailbox, UidSet uids, TimeRange range) {
        Roaring64Bitmap listed = new Roaring64Bitmap();
        long[] left = {2L * uids.size()};
        list(Optional.of(mailbox)).latestFirst(range, row -> {
            Turns.next();
            listed.addLong(row.email().value());
            return left[0]-- > 0;
        });
        if (left[0] < 0) {
            return Optional.empty();
        }
        UidSet found = listed.getLongCardinality() <= MOST_LOOKED_UP
                ? uids(mailbox, listed.stream().mapToObj(EmailId::new).toList()).and(uids)
                : uids(mailbox, uids, listed::contains);
        // The list leaves out messages with \Deleted.
        UidSet.Builder deleted = new UidSet.Builder();
        emailsInTurns(mailbox, among(mailbox, Bit.DELETED, uids), (uid, email) -> {
            Turns.next();
            if (range.contains(email.content().received())) {
                deleted.add(uid.value());
            }
            return true;
        });
        return Optional.of(found.or(deleted.build()));
    }

    /** False when the visitor has ended it, or the log has more than {@code mostRows}. It names purged messages too, for a month. */
    private boolean changedBetween(Position since, Position end, long mostRows, Predicate<StoredEmail> visitor) {
        if (!end.isAfter(next(since))) {
            return true;
        }
        Portions<EmailId> changed =
                new Portions<>(WHOLE_ROWS, ids -> emails(ids).stream().allMatch(visitor));
        long[] rows = {0};
        state.scan(
                Table.CHANGES,
                Keys.change(account, ChangeType.EMAIL, next(since), 0),
                Keys.change(account, ChangeType.EMAIL, end, 0),
                (key, _) -> {
                    if (++rows[0] % WHOLE_ROWS == 0) {
                        Turns.next();
                    }
                    return rows[0] <= mostRows && changed.add(new EmailId(Keys.changedObject(key)));
                });
        return rows[0] <= mostRows && changed.flush();
    }

    private static Position next(Position position) {
        return position.value() == Long.MAX_VALUE ? position : new Position(position.value() + 1);
    }
}
