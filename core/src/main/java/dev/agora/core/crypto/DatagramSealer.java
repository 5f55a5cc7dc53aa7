package dev.agora.core.crypto;

import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.util.Optional;

/**
 * Seals and opens what one plane (gossip, bus) sends, with keys derived from the cluster key. Sealed form: header (version byte, plane byte,
 * key hint, origin node id, boot id, counter) as associated data, then AES-256-GCM ciphertext and a 16-byte tag. Safe for all threads.
 */
public interface DatagramSealer {
    /** Bytes that sealing adds to a plaintext. */
    int overheadBytes();

    /** Seals under this node's id, boot id and next counter; the pair (key, nonce) never repeats. */
    byte[] seal(byte[] plaintext);

    /**
     * Opens a sealed form. Empty when it is truncated, altered, of another version, plane or cluster, or no key of the ring fits; never
     * throws for bad input and remembers nothing of it. Replay is not judged here: see {@link ReplayWindow}.
     */
    Optional<Opened> open(byte[] sealed);

    /**
     * Whether a form that {@link #open} refused says of itself that a node of this version sealed it for this plane with a key that is not in
     * the ring. Anybody can make one that says so: good for a hint to the operator, not for a decision.
     */
    default boolean isOfOtherKey(byte[] sealed) {
        return false;
    }

    /**
     * Tells a node with another key that one is here: {@link #isOfOtherKey} holds for it on any node. Shorter than any sealed form; made without
     * a key, so nothing can be learnt of ours.
     */
    default byte[] notice() {
        return new byte[0];
    }

    /**
     * Answers a node that sealed a datagram with a key which was in use before and is removed here. The answer is sealed with the key in use and has nothing inside:
     * a node that has that key too uses it from then on, and nobody else can open it. Empty when the datagram was sealed with any other key, or is such an answer.
     */
    default Optional<byte[]> correction(byte[] sealed) {
        return Optional.empty();
    }

    /** The plaintext of a sealed form, with its sender's node id, boot id and counter. */
    @SuppressWarnings("ArrayRecordComponent")
    record Opened(NodeId origin, BootId boot, long counter, byte[] plaintext) {}
}
