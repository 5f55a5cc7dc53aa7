package dev.agora.core.runtime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory budget that all clients share, with a limit for each address or account. So a flood of incomplete requests
 * exhausts neither the heap nor other clients' shares. Safe for all threads.
 */
public final class Room {
    private static final long MOST_OF_STRANGERS = 32L << 20;
    private static final int STRANGERS = 8;
    private static final int USERS = 2;

    private final long all;
    private final long share;
    private final AtomicLong taken = new AtomicLong();
    private final Map<Object, Long> shares = new ConcurrentHashMap<>();

    private Room(long all, int holders) {
        this.all = all;
        this.share = all / holders;
    }

    /** For clients that have not logged in: 32 MiB, less with a small heap, and an eighth of it for each address. */
    public static Room ofStrangers() {
        return new Room(Math.min(MOST_OF_STRANGERS, Runtime.getRuntime().maxMemory() / 8), STRANGERS);
    }

    /** For users: a quarter of the heap, and half of it for each account. */
    public static Room ofUsers() {
        return ofUsers(Runtime.getRuntime().maxMemory() / 4);
    }

    /** The same with so many octets for all together. */
    public static Room ofUsers(long octets) {
        return new Room(octets, USERS);
    }

    /** Room for one thing of a holder's. */
    public Allowance of(Object holder) {
        return new Part(holder);
    }

    /** Octets in use. */
    public long taken() {
        return taken.get();
    }

    /** The memory that one user of the budget holds. */
    private final class Part implements Allowance {
        private final Object holder;
        private long held;

        private Part(Object holder) {
            this.holder = holder;
        }

        @Override
        public boolean take(long octets) {
            held += octets;
            long together = taken.addAndGet(octets);
            Long own = shares.merge(holder, octets, (one, more) -> one + more == 0 ? null : Long.valueOf(one + more));
            return together <= all && (own == null || own <= share);
        }

        @Override
        public void giveBack() {
            if (held > 0) {
                taken.addAndGet(-held);
                shares.computeIfPresent(holder, (_, own) -> own > held ? Long.valueOf(own - held) : null);
                held = 0;
            }
        }
    }
}
