package dev.agora.core.gossip.engine;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.util.List;

/** What one gossip packet asks or answers. */
public sealed interface GossipMessage {
    /** Asks for a sign of life; the nonce is fresh and random. */
    record Ping(long nonce) implements GossipMessage {}

    /**
     * Answers a ping. A challenge other than 0 asks the pinger to prove its boot id.
     *
     * @param knowsYou whether the pinger's start is in the answerer's view
     * @param claim the answerer's claim to its node id
     */
    record Ack(long nonce, long challenge, boolean knowsYou, Claim claim) implements GossipMessage {}

    /** Proves the sender's boot id by its challenge. */
    record Echo(long challenge, Claim claim) implements GossipMessage {}

    /** Asks the receiver to ping the target on the sender's behalf. */
    record PingRequest(long nonce, HostPort target) implements GossipMessage {}

    /** The target of a ping request answered. */
    record Relayed(long nonce) implements GossipMessage {}

    /** The target of a ping request did not answer in time, but the helper is there. */
    record Nack(long nonce) implements GossipMessage {}

    /** Hash of the view. */
    record Digest(long view) implements GossipMessage {}

    /**
     * Lists the facts that the sender has of the node ids from {@code first} to {@code last}, because a digest differed.
     *
     * @param entries node id in the upper 32 bits, half of the fact's hash in the lower ones
     */
    record Inventory(int first, int last, List<Long> entries) implements GossipMessage {
        /** Copies the list and checks the range. */
        public Inventory {
            entries = List.copyOf(entries);
            if (first < 1
                    || last < first
                    || entries.stream().anyMatch(entry -> entry >>> 32 < first || entry >>> 32 > last)) {
                throw new IllegalArgumentException("entries lie outside " + first + " to " + last);
            }
        }
    }

    /** Facts only; {@code wanted} are nodes whose facts the sender asks for in return. */
    record News(List<NodeId> wanted) implements GossipMessage {
        /** Copies the list. */
        public News {
            wanted = List.copyOf(wanted);
        }
    }
}
