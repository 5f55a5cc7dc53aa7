package dev.agora.core.node;

import dev.agora.core.membership.GossipMembership;
import dev.agora.core.membership.MembershipAlarms;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the node when membership finds a duplicate of its id, or that it was removed. While the node starts it is kept
 * for {@link StartGate}, which ends the start; after that it is logged, and the node stops. Called on the lanes of gossip and Raft;
 * never blocks. Safe for all threads.
 */
final class NodeAlarms implements MembershipAlarms {
    private static final Logger log = LoggerFactory.getLogger(NodeAlarms.class);

    private final NodeId self;
    private final AgoraNode node;
    private @Nullable String refusal;
    private @Nullable HostPort namesake;
    private boolean runs;

    NodeAlarms(NodeId self, AgoraNode node) {
        this.self = self;
        this.node = node;
    }

    /** Why this node must not run, if that is known. */
    synchronized Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** The gossip address of the process that keeps this node's id, if there is one. */
    synchronized Optional<HostPort> namesake() {
        return Optional.ofNullable(namesake);
    }

    /** The start is over: what comes now ends a running node. Returns what came before. */
    synchronized Optional<String> started() {
        runs = true;
        return refusal();
    }

    @Override
    public synchronized void duplicateNodeId(BootId otherBoot, HostPort otherAddress, boolean thisOneStays) {
        if (thisOneStays) {
            log.error(
                    "another live process has node id {} too: boot {} at {}; this one stays, give the other one its own cluster.node-id and an"
                            + " empty data.path",
                    self,
                    otherBoot,
                    otherAddress);
            return;
        }
        namesake = otherAddress;
        end(
                "node id " + self + " is taken by the live process of boot " + otherBoot + " at " + otherAddress
                        + "; this node refuses to run. If one of the two is a copy of the other, stop the copy. Else give this node its own cluster.advertise-addr and cluster.node-id, with an empty data.path");
    }

    @Override
    public void removed(NodeId by) {
        node.markRemoved();
        end("node " + self + " was removed from the cluster, says node " + by
                + "; it stops. To join again, start with an empty data.path");
    }

    /** The node was started again after its removal. It leaves gossip, or the others would wait for it as for any member. */
    void removedMeanwhile(NodeId by, GossipMembership membership) {
        Thread.ofVirtual().name("removed").start(() -> {
            membership.leave();
            removed(by);
        });
    }

    private synchronized void end(String reason) {
        refusal = reason;
        if (runs) {
            log.error("{}", reason);
            node.wantsToStop(reason);
        }
    }
}
