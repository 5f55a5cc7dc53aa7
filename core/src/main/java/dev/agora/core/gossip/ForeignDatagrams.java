package dev.agora.core.gossip;

import dev.agora.core.model.HostPort;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts datagrams that could not be opened, by sender, and names each sender once a minute at most. Whoever sends may lie about what they
 * are, so nothing but words depends on it. Noted by the reader, told by the gossip lane.
 */
final class ForeignDatagrams {
    private static final Logger log = LoggerFactory.getLogger(ForeignDatagrams.class);
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();
    /** Most senders told apart at a time, so that forged addresses fill neither memory nor log. */
    private static final int MAX_SENDERS = 32;

    private static final Sender OTHERS = new Sender("other addresses", false);

    private final Map<Sender, Count> bySender = new ConcurrentHashMap<>();
    private final LongAdder total = new LongAdder();

    /** Who sent: a node by its address, anything else by its host, since its port may be another one each time. */
    private record Sender(String address, boolean isNode) {}

    /** What came of a sender since it was named. */
    private static final class Count {
        private final LongAdder datagrams = new LongAdder();

        /** Whether the sender's last datagram had a key of this node. Published to whoever reads the status. */
        private volatile boolean isMended;

        /** Confined to the gossip lane, as is the next. */
        private boolean wasNamed;

        private long quietUntilNanos;
    }

    /** Notes a datagram; {@code isNode} when it says of itself that it is a node's with another cluster key. */
    void note(InetSocketAddress from, boolean isNode) {
        total.increment();
        HostPort address = AddressBook.numeric(from);
        Sender sender = new Sender(isNode ? address.toString() : address.host(), isNode);
        boolean isKnown = bySender.containsKey(sender) || bySender.size() < MAX_SENDERS;
        Count count = bySender.computeIfAbsent(isKnown ? sender : OTHERS, _ -> new Count());
        count.isMended = false;
        count.datagrams.increment();
    }

    /** Notes a datagram that could be opened: its sender has no other key any more. */
    void opened(InetSocketAddress from) {
        Count count = bySender.isEmpty()
                ? null
                : bySender.get(new Sender(AddressBook.numeric(from).toString(), true));
        if (count != null) {
            count.isMended = true;
        }
    }

    long total() {
        return total.sum();
    }

    /** Whether a node with another cluster key was lately heard at this address. */
    boolean hasOtherKey(HostPort address) {
        return otherKeys().contains(address.toString());
    }

    /** Where nodes with another cluster key were heard within the last minute or two, and not since with a key of this node. */
    List<String> otherKeys() {
        return bySender.entrySet().stream()
                .filter(heard -> heard.getKey().isNode() && !heard.getValue().isMended)
                .map(heard -> heard.getKey().address())
                .sorted()
                .toList();
    }

    void tell(long nowNanos) {
        bySender.forEach((sender, count) -> {
            if (count.wasNamed && count.quietUntilNanos - nowNanos > 0) {
                return;
            }
            long datagrams = count.datagrams.sumThenReset();
            if (datagrams == 0) {
                bySender.remove(sender);
                return;
            }
            count.wasNamed = true;
            count.quietUntilNanos = nowNanos + PAUSE_NANOS;
            if (count.isMended) {
                log.info("node at {} had another cluster key, and has one of this node now", sender.address());
            } else if (sender.isNode()) {
                log.warn(
                        "node at {} has another cluster key, or one that was removed, so this node ignores it: if it belongs here, give it the key in use",
                        sender.address());
            } else {
                log.warn(
                        "{} datagrams from {} are no gossip of this cluster and are ignored",
                        datagrams,
                        sender.address());
            }
        });
    }
}
