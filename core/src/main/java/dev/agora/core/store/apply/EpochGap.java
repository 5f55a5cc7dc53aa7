package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.store.LostPositions;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.command.CoordinatorCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredCoordinator;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Skips UIDs and ids when a cluster goes on from one replica. Entries that this replica lacks may have given out the next ones, and a client that remembers them would take new mail
 * for mail that it has. Runs on that replica alone, before the others copy it.
 */
public final class EpochGap {
    /** More than an account is taken to have got in what was lost. */
    static final long LEAST = 1_000_000;

    private EpochGap() {}

    /**
     * The rows that begin an epoch, to be written in one batch; those of an account are made when they are asked for. They move the counters of all accounts and mailboxes on, and by one more for each second of the epoch that ends: whichever copy goes on later skips more.
     * {@code epoch} opens with entry {@code index}.
     */
    public static Stream<WriteSet> leave(StateReader state, long epoch, long index, Instant now) {
        WriteSet writes = new WriteSet(state);
        writes.put(Table.META, Keys.LOST_POSITIONS, LostPositions.rowWith(writes, epoch, index));
        MailReads reads = writes.reads();
        long gap = LEAST
                + Math.max(
                        0,
                        Duration.between(epochStart(writes, reads.time()), now).toSeconds());
        long firstId =
                DeletedAccounts.firstCounters(writes, SkippedIds.read(writes)).email();
        writes.put(
                Table.META, Keys.SKIPPED_IDS, Keys.number(beyond(firstId, gap))); // For accounts that are made later.
        reads.coordinator().ifPresent(row -> outdate(writes, row, Math.max(row.revision() + gap, now.toEpochMilli())));
        writes.put(Table.META, Keys.EPOCH, Keys.number(epoch));
        raiseFloor(writes, epoch, now);
        return Stream.concat(
                Stream.of(writes),
                reads.ofEachAccount(StoredAccount::id).stream().map(id -> skip(state, id, gap)));
    }

    private static WriteSet skip(StateReader state, AccountId id, long gap) {
        WriteSet writes = new WriteSet(state);
        MailReads reads = new MailReads(state);
        StoredAccount account = reads.account(id).orElseThrow();
        for (StoredMailbox listed : reads.mailboxes(account.id())) {
            StoredMailbox mailbox = reads.mailbox(account.id(), listed.id()).orElseThrow();
            StoredMailbox.Uids uids = mailbox.uids();
            long next = Math.min(beyond(uids.next(), gap), uids.next() + Math.max(0, Uid.MAX - uids.next()) / 2);
            StoredMailbox moved = mailbox.withUids(new StoredMailbox.Uids(uids.validity(), next, uids.firstRecent()));
            writes.put(Table.MAILBOXES, Keys.mailbox(account.id(), mailbox.id()), RowCodec.encode(moved));
        }
        StoredAccount.Counters last = account.counters();
        StoredAccount.Counters counters = new StoredAccount.Counters(
                beyond(last.mailbox(), gap), beyond(last.email(), gap), last.uidValidity(), last.mailboxes());
        writes.put(Table.ACCOUNTS, Keys.account(account.id()), RowCodec.encode(account.withCounters(counters)));
        return writes;
    }

    /** The gap begins at the next full million, so that an older copy goes on from the same number as a newer one. */
    private static long beyond(long counter, long gap) {
        return counter - counter % LEAST + LEAST + gap;
    }

    /** When the last epoch with an operation had its first one. All its copies agree on that. */
    private static Instant epochStart(WriteSet writes, Instant lastChange) {
        return Instant.ofEpochMilli(Math.min(floorMillis(writes).orElse(Long.MAX_VALUE), lastChange.toEpochMilli()));
    }

    /** An epoch's floor is the time of its first operation. A clock that has not passed the last floor would leave no gap, so the new one is set here. */
    private static void raiseFloor(WriteSet writes, long epoch, Instant now) {
        floorMillis(writes).filter(last -> last >= now.toEpochMilli()).ifPresent(last -> {
            long millis = Math.max(last, writes.reads().time().toEpochMilli()) + LEAST;
            writes.put(Table.FLOORS, Keys.floor(epoch), Keys.number(millis * Position.OPERATIONS_PER_ENTRY));
        });
    }

    /** The last floor, as a time. */
    private static Optional<Long> floorMillis(WriteSet writes) {
        return writes.list(Table.FLOORS, new byte[0], (_, floor) -> Keys.number(floor)).stream()
                .max(Long::compare)
                .map(floor -> floor / Position.OPERATIONS_PER_ENTRY);
    }

    /** A node that still holds the coordinator of a lost switch, or of another epoch, takes only a higher revision. */
    private static void outdate(WriteSet writes, StoredCoordinator row, long revision) {
        StoredCoordinator later = new StoredCoordinator(revision, row.epoch(), row.value(), row.phase(), row.last());
        writes.put(Table.SETTINGS, Keys.text(StoredCoordinator.OBJECT), CoordinatorCodec.encode(later));
    }
}
