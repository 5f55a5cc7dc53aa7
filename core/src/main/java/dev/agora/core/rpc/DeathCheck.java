package dev.agora.core.rpc;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Distinguishes a dead process from a broken connection: the process is dead when its machine refuses connections to
 * its port. A machine that is silent has told nothing. Safe for all threads; looks on short virtual threads, one for a
 * node at a time.
 */
final class DeathCheck {
    /** The system closes the sockets of a dead process one by one, its port perhaps last. */
    private static final int LOOKS = 10;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);
    private static final Duration CONNECT_LIMIT = Duration.ofMillis(200);

    private final Function<NodeId, Optional<HostPort>> addresses;
    private final List<Consumer<NodeId>> listeners = new CopyOnWriteArrayList<>();
    private final Set<NodeId> underWay = ConcurrentHashMap.newKeySet();

    /** @param addresses says where a member listens, empty when unknown */
    DeathCheck(Function<NodeId, Optional<HostPort>> addresses) {
        this.addresses = addresses;
    }

    /** Calls {@code listener} with each node whose process has died; it must not block. */
    void listen(Consumer<NodeId> listener) {
        listeners.add(listener);
    }

    /** Looks whether the process of {@code node}, a connection of which ended, is still there; does not block. */
    void begin(NodeId node) {
        Optional<HostPort> address = addresses.apply(node);
        if (address.isPresent() && underWay.add(node)) {
            Thread.ofVirtual().name("rpc-death-check").start(() -> {
                try {
                    if (isClosed(address.get())) {
                        listeners.forEach(listener -> listener.accept(node));
                    }
                } finally {
                    underWay.remove(node);
                }
            });
        }
    }

    private static boolean isClosed(HostPort address) {
        for (int look = 0; look < LOOKS; look++) {
            try (Socket probe = new Socket()) {
                probe.connect(
                        new InetSocketAddress(address.host(), address.port()),
                        Math.toIntExact(CONNECT_LIMIT.toMillis()));
            } catch (ConnectException refused) {
                return true;
            } catch (IOException unclear) {
                return false;
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
        return false;
    }
}
