package dev.agora.core.security;

import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.AddressBlocked;
import dev.agora.core.event.ClusterEvent.AddressUnblocked;
import dev.agora.core.event.EventBatch;
import dev.agora.core.event.EventCodec;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.row.BlockChange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges blocked addresses and counts of failed logins with the other nodes by node RPC. After events were lost, it
 * fetches what no store holds: the blocks that wait for a quorum, and the counts. It answers the same requests of peers
 * with {@link WordPages}. Safe for all threads; never blocks.
 */
public final class PeerWords {
    private static final Logger log = LoggerFactory.getLogger(PeerWords.class);
    private static final String METHOD = "security-words";
    private static final String LOGIN = "security-login";
    /** Enough for a full page at 64 kbit/s. A page that is asked for again would only queue behind the late one. */
    private static final Duration PAGE_LIMIT = Duration.ofSeconds(30);

    private final NodeRpc rpc;
    private final Membership membership;
    /** The last reading of each live node, while it is under way. */
    private final Map<NodeId, PeerReading> readings = new ConcurrentHashMap<>();

    /** Asks by {@code rpc} who is live. */
    public PeerWords(NodeRpc rpc, Membership membership) {
        this.rpc = rpc;
        this.membership = membership;
    }

    /** This node. */
    NodeId self() {
        return membership.view().self().id();
    }

    /** Answers the others; {@code page} gives the page behind an end, small enough for {@link EventCodec}. */
    void serve(Function<String, List<ClusterEvent>> page) {
        rpc.serve(METHOD, (caller, after) -> {
            try {
                return EventCodec.encode(EventBatch.of(1, page.apply(new String(after, StandardCharsets.UTF_8))));
            } catch (RuntimeException fault) {
                log.error("node {} was not told this node's blocks and counts of failures", caller, fault);
                throw fault;
            }
        });
    }

    /**
     * Asks all live nodes for everything; {@code told} gets each event and the node that told it. A reading that is under way goes on
     * to its end and then begins once more; one that pauses after a failure gives way to the new one. Pauses are waited for on {@code lane}.
     */
    void ask(BiConsumer<NodeId, ClusterEvent> told, Lane lane) {
        for (Member member : membership.view().livePeers()) {
            PeerReading reading = new PeerReading(member.id(), this, told, lane);
            if (reading.equals(readings.merge(member.id(), reading, (old, fresh) -> old.repeat() ? old : fresh))) {
                reading.next();
            }
        }
    }

    /** Gives {@code listener} the client and the name of each good login that another node tells of. */
    void onLogin(BiConsumer<String, String> listener) {
        rpc.serve(LOGIN, (_, request) -> {
            String[] words = new String(request, StandardCharsets.UTF_8).split(" ", 2);
            listener.accept(words[0], words[1]);
            return new byte[0];
        });
    }

    /** Tries once. If that fails, the mistakes of that client count until they decay or it logs in there. */
    void tellOfLogin(NodeId peer, String client, String name) {
        var _ = rpc.call(peer, LOGIN, (client + " " + name).getBytes(StandardCharsets.UTF_8), PAGE_LIMIT)
                .exceptionally(failure -> {
                    log.debug("node {} was not told of a good login from {}: {}", peer, client, failure.toString());
                    return new byte[0];
                });
    }

    CompletionStage<byte[]> call(NodeId peer, String after) {
        return rpc.call(peer, METHOD, after.getBytes(StandardCharsets.UTF_8), PAGE_LIMIT);
    }

    /** Whether a reading shall go on: its node is live, and no newer one took its place. */
    boolean wants(PeerReading reading) {
        NodeId peer = reading.peer();
        boolean isLive =
                membership.view().live().stream().anyMatch(member -> member.id().equals(peer));
        if (!isLive && readings.remove(peer, reading)) {
            log.info("node {} is not asked any more for its blocks and counts of failures: it is not live", peer);
        }
        return isLive && Objects.equals(readings.get(peer), reading);
    }

    /** A reading has reached its end; returns whether it shall begin once more. */
    boolean done(PeerReading reading) {
        return reading.equals(readings.computeIfPresent(
                reading.peer(), (_, present) -> present.equals(reading) && !reading.isRepeated() ? null : present));
    }

    static ClusterEvent event(BlockChange change) {
        return change.isBlocked()
                ? new AddressBlocked(change.range(), change.until(), change.reason(), change.version())
                : new AddressUnblocked(change.range(), change.version());
    }

    static BlockChange word(AddressBlocked event) {
        return new BlockChange(event.cidr(), true, event.until(), event.reason(), event.version());
    }

    static BlockChange word(AddressUnblocked event, Instant now) {
        return new BlockChange(event.cidr(), false, now, "", event.version());
    }
}
