package dev.agora.core.rpc;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
            Set<Answer> answers = knock(address);
            if (!answers.contains(Answer.ACCEPTED)) {
                return answers.equals(Set.of(Answer.REFUSED));
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
        return false;
    }

    /** A node may listen on only one of the addresses of its name. */
    private static Set<Answer> knock(HostPort address) {
        try {
            return Stream.of(InetAddress.getAllByName(address.host()))
                    .map(each -> knock(new InetSocketAddress(each, address.port())))
                    .filter(answer -> answer != Answer.UNUSABLE)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException unknown) {
            return Set.of(Answer.NONE);
        }
    }

    private static Answer knock(InetSocketAddress address) {
        try (Socket probe = new Socket()) {
            probe.connect(address, Math.toIntExact(CONNECT_LIMIT.toMillis()));
            return Answer.ACCEPTED;
        } catch (ConnectException refused) {
            return Answer.REFUSED;
        } catch (NoRouteToHostException cutOff) {
            return Answer.NONE;
        } catch (SocketException unusable) {
            return Answer.UNUSABLE;
        } catch (IOException unclear) {
            return Answer.NONE;
        }
    }

    private enum Answer {
        ACCEPTED,
        REFUSED,
        /** As an IPv6 address on a network without IPv6; it says nothing of the node. */
        UNUSABLE,
        NONE
    }
}
