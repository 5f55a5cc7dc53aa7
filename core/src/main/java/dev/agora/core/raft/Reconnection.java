package dev.agora.core.raft;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipEvent;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.rpc.GrpcNodeRpc;
import dev.agora.core.runtime.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections to other nodes anew: to all when the cluster key was changed, and to one node as soon as gossip hears it again, or at another address. After a cut TCP tries again only
 * when its own pause ends, which by then is as long as the cut was, up to two minutes; connections that bring answers are kept. What it remembers is confined to the
 * lane of gossip, which tells it of changes.
 */
final class Reconnection {
    private static final Logger log = LoggerFactory.getLogger(Reconnection.class);
    private static final String KEY_CHANGED = "the cluster key was changed";
    private static final Duration STEP = Duration.ofMillis(20);

    private final RatisLog ratis;
    private final GrpcNodeRpc rpc;
    private final Duration silence;
    private final Ticker ticker;
    /** When the connections to a node were opened anew last. */
    private final Map<NodeId, Long> renewedNanos = new HashMap<>();
    /** What each member last said of itself. Also used by the threads that begin to follow, and that change the key. */
    private final Map<NodeId, NodeMetadata> described = new ConcurrentHashMap<>();

    /** A peer that answered within {@code silence} keeps its connection, and a new connection has that long to bring an answer. */
    Reconnection(RatisLog ratis, GrpcNodeRpc rpc, Duration silence, Ticker ticker) {
        this.ratis = ratis;
        this.rpc = rpc;
        this.silence = silence;
        this.ticker = ticker;
    }

    /** Opens the connections to all peers anew, so that each proves itself again: one after another, for a leader needs a majority all the time. Does not block. */
    void renewAll() {
        RaftServer.Division division = ratis.division();
        if (division != null) {
            Thread.ofVirtual().name("raft-reconnect").start(() -> renewAll(division));
        } else {
            // Connections outlive a replica that is closed for a while, as on a full disk.
            described.forEach(
                    (node, said) -> renew(node, PeerNames.peerId(new Founder(node, said.data())), KEY_CHANGED));
        }
    }

    private void renewAll(RaftServer.Division division) {
        Set<RaftPeerId> connected = new LinkedHashSet<>();
        members(division).forEach(peer -> connected.add(peer.getId()));
        // A node that joins gets the log before it is a member.
        RatisGroup.followers(division)
                .forEach(follower ->
                        connected.add(RaftPeerId.valueOf(follower.getId().getId())));
        try {
            for (RaftPeerId peer : connected) {
                Optional<NodeId> node = PeerNames.node(peer);
                if (node.isPresent() && !peer.equals(division.getId())) {
                    renew(node.get(), peer, KEY_CHANGED).join();
                    awaitAnswer(division, peer);
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Voters and listeners. Unless it is asked for listeners, Ratis names the voters only. */
    private static List<RaftPeer> members(RaftServer.Division division) {
        return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .flatMap(role -> division.getRaftConf().getAllPeers(role).stream())
                .toList();
    }

    /** Waits until a follower has answered on its new connection, or was silent for too long. */
    private void awaitAnswer(RaftServer.Division division, RaftPeerId peer) throws InterruptedException {
        long begun = ticker.nanos();
        Duration waited = Duration.ZERO;
        while (waited.compareTo(silence) < 0 && !hasAnswered(division, peer, waited)) {
            Thread.sleep(STEP);
            waited = Duration.ofNanos(ticker.nanos() - begun);
        }
    }

    /** Whether a follower answered within that time; true of whoever is not this node's follower. */
    private static boolean hasAnswered(RaftServer.Division division, RaftPeerId peer, Duration within) {
        return silenceMillis(division, peer)
                .filter(millis -> millis >= within.toMillis())
                .isEmpty();
    }

    /** Reacts to changes of membership until the result is closed. */
    Membership.Registration follow(Membership membership) {
        Membership.Registration changes = membership.listen(this::changed);
        for (Member member : membership.view().members()) {
            described.putIfAbsent(member.id(), member.metadata());
        }
        return changes;
    }

    private void changed(MembershipEvent event) {
        if (event instanceof MembershipEvent.Forgotten(var member)) {
            rpc.forget(member.id());
            described.remove(member.id());
            return;
        }
        NodeMetadata now = event.member().metadata();
        NodeMetadata before = described.put(event.member().id(), now);
        boolean hasMoved = before != null && !before.rpc().equals(now.rpc());
        boolean isBack = switch (event) {
            case MembershipEvent.StateMoved moved ->
                moved.before() != MemberState.ALIVE && moved.member().state() == MemberState.ALIVE;
            case MembershipEvent.Joined joined -> joined.member().state() == MemberState.ALIVE;
            case MembershipEvent.Described _, MembershipEvent.Forgotten _ -> false;
        };
        Long renewed = renewedNanos.get(event.member().id());
        if (hasMoved || (isBack && (renewed == null || ticker.nanos() - renewed > silence.toNanos()))) {
            reconnect(event.member(), hasMoved);
        }
    }

    private void reconnect(Member member, boolean hasMoved) {
        boolean wasSilent = rpc.reconnect(member.id());
        RaftServer.Division division = ratis.division();
        if (division == null) {
            return;
        }
        for (RaftPeer peer : members(division)) {
            boolean isMember =
                    PeerNames.node(peer.getId()).filter(member.id()::equals).isPresent();
            if (isMember
                    && !peer.getId().equals(division.getId())
                    && (hasMoved || isStale(division, peer.getId(), wasSilent))) {
                renewedNanos.put(member.id(), ticker.nanos());
                // It may be back under another address, which the next heartbeat tells too late.
                PeerNames.publish(peer, member.metadata().rpc());
                renew(member.id(), peer.getId(), hasMoved ? "it has moved" : "it is heard again after a silence");
            }
        }
    }

    /** A leader knows when a follower answered last; between followers the connection for calls tells. */
    private boolean isStale(RaftServer.Division division, RaftPeerId peer, boolean wasSilent) {
        return silenceMillis(division, peer)
                .map(millis -> millis >= silence.toMillis())
                .orElse(wasSilent);
    }

    /** How long ago a follower answered this leader; empty when that is not what they are. */
    private static Optional<Long> silenceMillis(RaftServer.Division division, RaftPeerId peer) {
        return RatisGroup.followers(division).stream()
                .filter(follower -> follower.getId().getId().equals(peer.toByteString()))
                .findFirst()
                .map(ServerRpcProto::getLastRpcElapsedTimeMs);
    }

    private Thread renew(NodeId node, RaftPeerId peer, String why) {
        return Thread.ofVirtual().name("raft-reconnect-" + node).start(() -> replace(node, peer, why));
    }

    private void replace(NodeId node, RaftPeerId peer, String why) {
        log.info("connections to node {} are opened anew: {}", node, why);
        // Ratis gives the old connection three seconds to end its calls, unless the thread that closes it is
        // interrupted. What was under way is sent again on the new one.
        Thread.currentThread().interrupt();
        ratis.server().getServerRpc().handleException(peer, new IOException(why), true);
    }
}
