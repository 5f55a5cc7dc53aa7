package dev.agora.core.runtime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory budget that all clients share, with a limit for each address or account. So a flood of incomplete requests
 * exhausts neither the heap nor other clients' shares. The last quarter is kept for those who hold little (ADR 73). Safe for all threads.
 */
public final class Room {
    /** The users have the heap divided by this. */
    public static final int USERS_PART = 3;

    private static final long HEAP = Runtime.getRuntime().maxMemory();

    /** A sixteenth of the heap, and 32 MiB at most. */
    public static final long SMALL_OCTETS = Math.min(32L << 20, HEAP / 16);

    /** For all that users send, sort and are answered, by whatever protocol. There is one for the process, as there is one heap. */
    public static final Room USERS = ofUsers(HEAP / USERS_PART);

    /** For all clients that have not logged in. */
    public static final Room STRANGERS = ofStrangers(SMALL_OCTETS);

    /** For the requests and answers of administrators, who must be served while users fill their room. */
    public static final Room ADMINISTRATORS = ofUsers(HEAP / 8);

    /** For the envelopes and message buffers of LMTP, so that busy users do not stop the mail. */
    public static final Room DELIVERIES = ofUsers(HEAP / 8);

    /** For the files of IMAP's unfinished appends: a budget of the disk. An account's share holds the largest message that can be configured. */
    public static final Room SPOOLS = new Room(8L << 30, 8);

    /** A holder has little while it has no more than the whole divided by this. */
    private static final int LITTLE_PART = 64;

    private final long all;
    private final long share;
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong takenByLittle = new AtomicLong();
    private final Map<Object, Long> shares = new ConcurrentHashMap<>();

    private Room(long all, int holders) {
        this.all = all;
        this.share = all / holders;
    }

    /** So many octets for all together, and an eighth of them for each address. */
    public static Room ofStrangers(long octets) {
        return new Room(octets, 8);
    }

    /** So many octets for all together, and half of them for each account. */
    public static Room ofUsers(long octets) {
        return new Room(octets, 2);
    }

    /** Room for one thing of a holder's. */
    public Allowance of(Object holder) {
        return new Part(holder);
    }

    /** Octets in use. */
    public long taken() {
        return taken.get();
    }

    private long ifLittle(long ofAHolder) {
        return ofAHolder <= all / LITTLE_PART ? ofAHolder : 0;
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
            long more = Math.max(octets, -held);
            held += more;
            long together = taken.addAndGet(more);
            Long own = shares.compute(holder, (_, before) -> {
                long now = (before == null ? 0 : before) + more;
                takenByLittle.addAndGet(ifLittle(now) - ifLittle(now - more));
                return now == 0 ? null : Long.valueOf(now);
            });
            if (own == null || own <= all / LITTLE_PART) {
                // What large holders were refused counts until they give it back, so they can fill more than all.
                return together <= all || takenByLittle.get() <= all / 4;
            }
            return own <= share && together <= all - all / 4;
        }

        @Override
        public void giveBack() {
            if (held > 0) {
                var _ = take(-held);
            }
        }
    }
}
