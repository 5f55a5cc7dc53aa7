package dev.agora.core.gossip;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Ticker;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Where a peer's address leads. Numbers at once; names are looked up on a thread of their own and again after some seconds. Safe for all threads. */
final class AddressBook {
    /** A container that is started again has another address, which is soon wanted. */
    private static final long FRESH_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int MAX_NAMES = 4096;
    private static final long NEVER = Long.MIN_VALUE;

    private final Ticker ticker;
    private final Map<String, Entry> names = new ConcurrentHashMap<>();

    /** When a sound datagram last came from each address of the names that have several. A node may be reached at only one of them. */
    private final Map<InetAddress, Long> heardNanos = new ConcurrentHashMap<>();

    AddressBook(Ticker ticker) {
        this.ticker = ticker;
    }

    /** @param turn counts the datagrams that went to one address after the other, because none was heard from */
    private record Entry(List<InetAddress> addresses, long askedNanos, AtomicInteger turn) {}

    /** The socket address; empty while a name is being looked up for the first time or has no address. */
    Optional<InetSocketAddress> find(HostPort target) {
        InetAddress literal = literal(target.host());
        if (literal != null) {
            return Optional.of(new InetSocketAddress(literal, target.port()));
        }
        Entry entry = names.get(target.host());
        if (entry == null || ticker.nanos() - entry.askedNanos() > FRESH_NANOS) {
            lookUp(target.host(), entry == null ? new Entry(List.of(), 0, new AtomicInteger()) : entry);
        }
        return entry == null || entry.addresses().isEmpty()
                ? Optional.empty()
                : Optional.of(new InetSocketAddress(choose(entry), target.port()));
    }

    private InetAddress choose(Entry entry) {
        List<InetAddress> all = entry.addresses();
        return all.stream()
                .filter(address -> heardNanos.getOrDefault(address, NEVER) != NEVER)
                .max(Comparator.comparingLong(address -> heardNanos.getOrDefault(address, NEVER)))
                .orElseGet(() -> all.get(Math.floorMod(entry.turn().getAndIncrement(), all.size())));
    }

    /** Notes where a sound datagram came from. */
    void heard(InetAddress sender) {
        heardNanos.computeIfPresent(sender, (_, _) -> ticker.nanos());
    }

    /** The numeric form of a socket address. */
    static HostPort numeric(InetSocketAddress address) {
        return new HostPort(address.getAddress().getHostAddress(), address.getPort());
    }

    /** The canonical form when the host is a number, else unchanged. */
    static HostPort canonical(HostPort address) {
        InetAddress literal = literal(address.host());
        return literal == null ? address : new HostPort(literal.getHostAddress(), address.port());
    }

    private void lookUp(String host, Entry known) {
        if (names.size() + heardNanos.size() >= MAX_NAMES) {
            names.clear();
            heardNanos.clear();
        }
        names.put(host, new Entry(known.addresses(), ticker.nanos(), known.turn()));
        Thread.ofVirtual().name("gossip-dns").start(() -> {
            try {
                List<InetAddress> found = List.of(InetAddress.getAllByName(host));
                if (found.size() > 1) {
                    found.forEach(address -> heardNanos.putIfAbsent(address, NEVER));
                }
                names.put(host, new Entry(found, ticker.nanos(), known.turn()));
            } catch (UnknownHostException unknown) {
                names.put(host, new Entry(known.addresses(), ticker.nanos(), known.turn()));
            }
        });
    }

    private static @Nullable InetAddress literal(String host) {
        return NetUtil.createInetAddressFromIpAddressString(host);
    }
}
