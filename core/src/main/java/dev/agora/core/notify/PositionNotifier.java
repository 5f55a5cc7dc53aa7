package dev.agora.core.notify;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.Sweep;
import dev.agora.core.runtime.UnavailableException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells sessions of each account's new positions, once this node serves reads of them. A position only moves forward: the first feed to bring it
 * wins, and the others are ignored. An earlier one is told as long as the later one is not served. Nothing is held for accounts without listeners but a bounded count of who came first, and what their last listener waited for. Safe for all threads, and never blocks; each account's moves are
 * merged under its map entry, listeners run on the executor.
 */
public final class PositionNotifier {
    private static final Logger log = LoggerFactory.getLogger(PositionNotifier.class);

    private final AppliedPositions applied;
    private final Executor executor;
    private final FirstFeed firstFeed = new FirstFeed();
    private final Map<AccountId, Audience> listeners = new ConcurrentHashMap<>();
    private final AtomicLongArray first = new AtomicLongArray(Feed.values().length);
    private final AtomicLongArray late = new AtomicLongArray(Feed.values().length);
    private final Sweep<AccountId> uncompared = new Sweep<>();
    private final Set<Feed> cut = ConcurrentHashMap.newKeySet();

    /**
     * A notifier over the positions that this node serves.
     *
     * @param applied what the replica that serves this node's reads has applied
     * @param executor runs listeners; one that starts virtual threads is meant
     */
    public PositionNotifier(AppliedPositions applied, Executor executor) {
        this.applied = applied;
        this.executor = telling -> unlessStopping(executor, telling);
    }

    /** Ignores a feed from now on; shows in tests that the other one suffices. */
    public void cut(Feed feed) {
        cut.add(feed);
        log.warn("the {} feed of notifications is cut", feed);
    }

    /** An account's objects of these types moved to a position. */
    public void advance(AccountId account, Set<ChangeType> types, Position position, Feed feed) {
        if (types.isEmpty() || cut.contains(feed)) {
            return;
        }
        if (feed != Feed.LOG && hasLogTold(account, position)) {
            late.incrementAndGet(feed.ordinal());
            return;
        }
        Set<ChangeType> news = firstFeed.advance(account, types, position);
        (news.isEmpty() ? late : first).incrementAndGet(feed.ordinal());
        Audience audience = listeners.get(account);
        if (audience == null) {
            return;
        }
        if (feed == Feed.LOG) {
            audience.logged = position;
        }
        if (!news.isEmpty()) {
            audience.news.add(new Move(news, position));
        }
        if (!news.equals(types) && heard(account).isAfter(position)) {
            audience.overtaken.add(new Move(types, position));
        }
    }

    /** The other feeds name each type that a command may change, so they would tell of most writes again. To be asked before the position is noted as brought. */
    private boolean hasLogTold(AccountId account, Position position) {
        Audience audience = listeners.get(account);
        return audience != null && !position.isAfter(audience.logged);
    }

    /** A later position stands in for an earlier one only once it is served: one of another cluster with the same key never is. May block. */
    private boolean servesWhatItHeard(AccountId account) {
        try {
            return !heard(account).isAfter(applied.applied(account));
        } catch (UnavailableException away) {
            return false;
        }
    }

    /**
     * Calls {@code listener} when the account moves, once this node can serve a read of that position. Calls of one listener never overlap;
     * several moves may be told as one.
     */
    public Registration listen(AccountId account, Listener listener) {
        Telling telling = new Telling(listener, executor);
        Audience audience = listeners.compute(account, (id, present) -> {
            Audience all = present == null ? new Audience(account) : present;
            all.tellings.add(telling);
            return all;
        });
        Registration registration = () -> {
            telling.end();
            audience.tellings.remove(telling);
            audience.leaveIfIdle();
        };
        try {
            audience.awaitWhatIsUnderWay();
        } catch (RuntimeException unreadable) {
            registration.close();
            throw unreadable;
        }
        return registration;
    }

    /** The last position of an account that any feed has brought; this node may not serve it yet. {@link Position#NONE} when none is remembered. */
    public Position heard(AccountId account) {
        return firstFeed.positions(account).values().stream()
                .max(Comparator.naturalOrder())
                .orElse(Position.NONE);
    }

    /**
     * Events may have been lost: compares the last position brought for each type of each account that somebody listens to with what this node serves, and
     * tells where that is further. Returns at once.
     */
    public void reread() {
        executor.execute(() -> {
            uncompared.add(listeners.keySet());
            compareAll();
        });
    }

    private void compareAll() {
        AtomicReference<AccountId> last = new AtomicReference<>();
        try {
            uncompared.run(account -> {
                last.set(account);
                compare(account);
            });
        } catch (UnavailableException away) {
            // Every store has this position, so the wait ends as soon as one answers.
            applied.whenApplied(
                    Objects.requireNonNull(last.get()), Position.NONE, () -> executor.execute(this::compareAll));
        }
    }

    private void compare(AccountId account) {
        Audience audience = listeners.get(account);
        if (audience == null) {
            return;
        }
        Position served = applied.applied(account);
        // Type by type: word of a later change of an identity does not make up for lost word of mail.
        Set<ChangeType> all = EnumSet.allOf(ChangeType.class);
        Set<ChangeType> moved = firstFeed.advance(account, all, served);
        Set<ChangeType> news = heard(account).isAfter(served) ? all : moved;
        if (!news.isEmpty()) {
            audience.tell(new Move(news, served));
        }
    }

    /** The executor ends before the bus and the log do, and the sessions have ended by then. */
    private static void unlessStopping(Executor executor, Runnable telling) {
        try {
            executor.execute(telling);
        } catch (RejectedExecutionException stopping) {
            log.debug("no session is told of a change: this node stops");
        }
    }

    /** Whether the log or the bus came first, counted since start. */
    public FeedCounts counts() {
        int ofLog = Feed.LOG.ordinal();
        int ofBus = Feed.BUS.ordinal();
        return new FeedCounts(first.get(ofLog), first.get(ofBus), late.get(ofLog), late.get(ofBus));
    }

    /** Takes moves of one account; must not block. */
    @FunctionalInterface
    public interface Listener {
        /** The account moved: objects of these types changed up to this position. */
        void moved(Set<ChangeType> types, Position position);
    }

    /** A listener's registration. */
    public interface Registration extends AutoCloseable {
        /** Ends it; idempotent. */
        @Override
        void close();
    }

    /** How many positions each feed brought first, and how many it brought late. */
    public record FeedCounts(long logFirst, long busFirst, long logLate, long busLate) {}

    /** The listeners of one account, and the moves that they are still to be told. */
    private final class Audience {
        private final AccountId account;
        private final List<Telling> tellings = new CopyOnWriteArrayList<>();
        private final AwaitedMoves news;
        private final AwaitedMoves overtaken;

        /** The log has told of all up to here. Set by the applying thread. */
        private volatile Position logged = Position.NONE;

        /** Whether {@link #news} has what was heard before the first listener came. */
        private volatile boolean isBriefed;

        Audience(AccountId account) {
            this.account = account;
            news = new AwaitedMoves(account, applied, executor, this::tell);
            overtaken = new AwaitedMoves(
                    account,
                    applied,
                    executor,
                    move -> executor.execute(() -> {
                        if (!servesWhatItHeard(account)) {
                            tell(move);
                        }
                    }));
        }

        /** The bus may have brought a position before the first listener came, which the log brings again only as late. */
        void awaitWhatIsUnderWay() {
            if (!isBriefed) {
                Position served = applied.applied(account);
                firstFeed.positions(account).forEach((type, position) -> {
                    if (position.isAfter(served)) {
                        news.add(new Move(EnumSet.of(type), position));
                    }
                });
                isBriefed = true;
            }
        }

        void tell(Move move) {
            tellings.forEach(telling -> telling.tell(move));
            if (tellings.isEmpty()) {
                leaveIfIdle();
            }
        }

        /** It stays while it waits for the store, or each client that comes back to a lagging node would add a wait. */
        void leaveIfIdle() {
            listeners.computeIfPresent(
                    account, (_, present) -> present.tellings.isEmpty() && present.news.isEmpty() ? null : present);
        }
    }

    /** A listener and its pending changes, which merge while the listener is busy. */
    private static final class Telling {
        private final Listener listener;
        private final Executor executor;
        private final AtomicReference<@Nullable Move> waiting = new AtomicReference<>();
        private final AtomicBoolean running = new AtomicBoolean();
        private volatile boolean ended;

        Telling(Listener listener, Executor executor) {
            this.listener = listener;
            this.executor = executor;
        }

        void tell(Move move) {
            waiting.accumulateAndGet(move, Move::merged);
            if (running.compareAndSet(false, true)) {
                executor.execute(this::drain);
            }
        }

        void end() {
            ended = true;
        }

        private void drain() {
            do {
                Move move = waiting.getAndSet(null);
                while (move != null && !ended) {
                    call(move);
                    move = waiting.getAndSet(null);
                }
                running.set(false);
                // A move that came between the last look and the release would wait for the next one otherwise.
            } while (!ended && waiting.get() != null && running.compareAndSet(false, true));
        }

        private void call(Move move) {
            try {
                listener.moved(move.types(), move.position());
            } catch (RuntimeException failure) {
                log.warn("a listener of notifications failed at position {}", move.position(), failure);
            }
        }
    }
}
