package dev.agora.core.role;

import dev.agora.core.mail.objects.SharedAccount;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Removes the expired rows of accounts once a day. Deleted mail, uploads and their blobs are no business of it: the
 * leader has those forgotten an hour after they went.
 */
public final class AccountPurge implements Task.Work {
    /** Most rows that one command removes: others write in between. */
    private static final int MOST_AT_ONCE = 500;

    private static final int MOST_FOUND = 100_000;
    private static final Duration PERIOD = Duration.ofHours(1);

    private final Store store;
    private final String progress;
    private final Duration kept;
    private final Finder finder;

    private AccountPurge(Store store, TaskName task, Duration kept, Finder finder) {
        this.store = store;
        this.progress = "Progress of " + task;
        this.kept = kept;
        this.finder = finder;
    }

    /** Removes small objects that are of no use any more. */
    public static Task ofObjects(Store store) {
        return task(store, TaskName.PURGE_STORES, ObjectKind.LIFE, AccountPurge::objects);
    }

    /** Removes what tells clients that something is gone, after 30 days: who was away for longer fetches all anew. */
    public static Task ofChanges(Store store) {
        return task(store, TaskName.PURGE_ACCOUNTS, Duration.ofDays(30), AccountPurge::tombstones);
    }

    private static Task task(Store store, TaskName name, Duration kept, Finder finder) {
        return new Task(name, PERIOD, Task.Runners.ONE_REPLICA, new AccountPurge(store, name, kept, finder));
    }

    /** Finds an account's expired rows among those that changed between two positions. */
    private interface Finder {
        List<Portion> find(MailReads reads, AccountId account, Position after, Position upTo);
    }

    /** An account and its last position. */
    private record Reached(AccountId id, Position position) {}

    /** A removal, and how much it removes. */
    private record Portion(Command removal, int size) {}

    @Override
    public String run(Tenure tenure) throws IOException {
        Instant time = store.read(MailReads::time);
        List<Reached> accounts =
                store.read(reads -> reads.ofEachAccount(account -> new Reached(account.id(), account.position())));
        Position reached = accounts.stream()
                .map(Reached::position)
                .max(Position::compareTo)
                .orElse(Position.NONE);
        PurgeDays before = store.read(reads -> reads.setting(progress))
                .map(PurgeDays::decode)
                .orElse(PurgeDays.NONE);
        PurgeDays now = before.at(time, reached);
        Optional<Position> old = now.reachedBefore(time.minus(kept));
        long removed = 0;
        for (Reached account : old.isPresent() ? accounts : List.<Reached>of()) {
            removed += purge(tenure, account.id(), now.purged(), old.get());
        }
        PurgeDays after = old.map(now::purgedUpTo).orElse(now);
        if (!after.equals(before)) {
            var _ = tenure.write(new Command.PutSetting(progress, after.encode()));
        }
        return removed + " removed";
    }

    private long purge(Tenure tenure, AccountId account, Position after, Position upTo) throws IOException {
        long removed = 0;
        List<Portion> found = store.read(reads -> finder.find(reads, account, after, upTo));
        while (!found.isEmpty()) {
            for (Portion portion : found) {
                var _ = tenure.write(portion.removal);
                removed += portion.size;
            }
            found = store.read(reads -> finder.find(reads, account, after, upTo));
        }
        return removed;
    }

    private static List<Portion> tombstones(MailReads reads, AccountId account, Position after, Position upTo) {
        return portions(
                reads.tombstones(account, after, upTo, MOST_FOUND).stream(),
                some -> new Command.RemoveTombstones(account, some));
    }

    private static List<Portion> objects(MailReads reads, AccountId account, Position after, Position upTo) {
        return Arrays.stream(ObjectKind.values())
                .flatMap(kind -> portions(
                        reads.objects(account, kind).stream()
                                .filter(object -> isOver(reads, kind, object, upTo))
                                .map(object -> new ObjectChange(object.id(), Optional.empty())),
                        some -> new Command.SetObjects(account, kind, some))
                        .stream())
                .toList();
    }

    private static <T> List<Portion> portions(Stream<T> rows, Function<List<T>, Command> removal) {
        return rows.gather(Gatherers.windowFixed(MOST_AT_ONCE))
                .map(some -> new Portion(removal.apply(some), some.size()))
                .toList();
    }

    private static boolean isOver(MailReads reads, ObjectKind kind, StoredObject object, Position upTo) {
        return switch (kind) {
            // RFC 8621 §7: a submission may go at any time after its message was sent.
            case EMAIL_SUBMISSION, PUSH_SUBSCRIPTION, KEYED_REQUEST, VACATION_ANSWERED ->
                !object.changed().isAfter(upTo);
            case SHARED_ACCOUNT ->
                reads.account(SharedAccount.decode(object.value()).owner()).isEmpty();
            case IDENTITY, VACATION_RESPONSE, ADMIN_ROLE, APP_PASSWORD -> false;
        };
    }
}
