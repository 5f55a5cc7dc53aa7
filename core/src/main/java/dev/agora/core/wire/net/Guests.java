package dev.agora.core.wire.net;

import dev.agora.core.runtime.OpenFiles;
import dev.agora.core.security.AddressRange;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts connections and enforces three limits: per server, per process, and per address for connections without a
 * login. The process limit leaves descriptors for files. Safe for all threads.
 */
final class Guests {
    private static final int ADDRESSES = 16;
    private static final int LEAST_SHARE = 64;
    /** The system counts descriptors for the process, so all servers count here. */
    private static final AtomicInteger OF_PROCESS = new AtomicInteger();

    private final int most;
    private final int share;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<AddressRange, Integer> strangers = new ConcurrentHashMap<>();

    Guests(int most) {
        this.most = most;
        this.share = Math.max(LEAST_SHARE, Math.min(most, OpenFiles.mostForClients()) / ADDRESSES);
    }

    /** Counts a connection; empty when it is one too many. */
    Optional<Stay> begin(Peer peer) {
        Stay stay = new Stay(peer);
        // Each of the three counts the connection, and end() takes all of them back.
        int inProcess = OF_PROCESS.incrementAndGet();
        int here = open.incrementAndGet();
        int ofClient = strangers.merge(stay.client, 1, Integer::sum);
        boolean isIn = inProcess <= OpenFiles.mostForClients() && here <= most && ofClient <= share;
        if (!isIn) {
            stay.end();
        }
        return isIn ? Optional.of(stay) : Optional.empty();
    }

    /** One connection that is counted. */
    final class Stay {
        private final Peer peer;
        private final AddressRange client;
        private final AtomicBoolean isStranger = new AtomicBoolean(true);
        private final AtomicBoolean isOpen = new AtomicBoolean(true);

        private Stay(Peer peer) {
            this.peer = peer;
            this.client = AddressRange.ofClient(peer.address());
        }

        Peer peer() {
            return peer;
        }

        /** Somebody has logged in. */
        void known() {
            if (isStranger.compareAndSet(true, false)) {
                strangers.computeIfPresent(client, (_, count) -> count == 1 ? null : Integer.valueOf(count - 1));
            }
        }

        /** The connection is closed. */
        void end() {
            if (isOpen.compareAndSet(true, false)) {
                known();
                open.decrementAndGet();
                OF_PROCESS.decrementAndGet();
            }
        }
    }
}
