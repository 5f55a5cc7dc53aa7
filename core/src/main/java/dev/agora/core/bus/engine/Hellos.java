package dev.agora.core.bus.engine;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.OptionalLong;

/**
 * Decides when to send a hello to one peer. A hello exchanges both nodes' positions. A node that has published calls
 * within a heartbeat; a node without news calls rarely. While the peer's boot id is unproven or hellos fail, it calls
 * each heartbeat or sooner. One hello is under way at a time. Confined to the bus lane.
 */
final class Hellos {
    private static final int SLOW_HEARTBEATS = 8;
    /** Without news a node makes one hello in so many heartbeats, however many peers it has; that shows whether calls still work. */
    private static final int QUIET_HEARTBEATS = 4;

    private static final double LONGEST_STAGGER = 0.75;

    private final NodeId node;
    private final long heartbeatNanos;
    private final RandomSource random;
    private final Effects effects;

    /** How long news waits, so that not all peers are called at once. */
    private final long staggerNanos;

    /** This node's position at the last tick, in the hello under way, and as far as the other node has been told. */
    private long published;

    private long telling;
    private long told;
    private long newsNanos;

    /** When either node last called the other. */
    private long exchangedNanos;

    private long pending;
    private boolean sent;
    private boolean isWanted;
    private long sentNanos;
    private OptionalLong answeredNanos = OptionalLong.empty();
    private OptionalLong roundTripNanos = OptionalLong.empty();

    private String trouble = "";

    Hellos(NodeId node, long heartbeatNanos, RandomSource random, Effects effects) {
        this.node = node;
        this.heartbeatNanos = heartbeatNanos;
        this.random = random;
        this.effects = effects;
        this.staggerNanos = (long) (random.fraction() * LONGEST_STAGGER * heartbeatNanos);
    }

    /** Sends a hello, if one is due, to a live peer whose start is proven. This node has published up to {@code position}. */
    void tick(long position, int peers, long nowNanos) {
        if (published == told) {
            newsNanos = nowNanos;
        }
        published = position;
        boolean isNewsDue =
                published > told && nowNanos - newsNanos >= staggerNanos && nowNanos - exchangedNanos >= heartbeatNanos;
        if (isNewsDue || isWanted || !trouble.isEmpty()) {
            tickEachHeartbeat(nowNanos);
        } else {
            sendUnless(nowNanos, heartbeatNanos * QUIET_HEARTBEATS * peers);
        }
    }

    /** Sends a hello each heartbeat, to a peer that has news to hear, does not answer, or whose start is in doubt. */
    void tickEachHeartbeat(long nowNanos) {
        sendUnless(nowNanos, isWanted ? heartbeatNanos / 8 : heartbeatNanos);
    }

    /** The other node called, and is answered with this node's position. Should the answer be lost, it calls again. */
    void called(long nowNanos) {
        exchangedNanos = nowNanos;
        told = published;
    }

    /** Sends a rare hello to a convicted peer, which may be alive all the same. */
    void tickSlowly(long nowNanos) {
        sendUnless(nowNanos, isWanted ? heartbeatNanos / 8 : SLOW_HEARTBEATS * heartbeatNanos);
    }

    /** Sends an extra hello, now or at the next tick; at most eight a heartbeat, whatever arrives. */
    void soon(long nowNanos) {
        isWanted = true;
        sendUnless(nowNanos, heartbeatNanos / 8);
    }

    /** Whether an extra hello waits for the next tick. */
    boolean isWanted() {
        return isWanted;
    }

    /** Whether only the rare hellos are to come: the peer answers, and has no news to hear. */
    boolean isQuiet() {
        return published == told && !isWanted && trouble.isEmpty();
    }

    private void sendUnless(long nowNanos, long pauseNanos) {
        boolean isLost = pending != 0 && nowNanos - sentNanos > 2 * heartbeatNanos;
        if (sent && !isLost && (pending != 0 || nowNanos - sentNanos < pauseNanos)) {
            return;
        }
        do {
            pending = random.nextLong();
        } while (pending == 0);
        sent = true;
        isWanted = false;
        sentNanos = nowNanos;
        exchangedNanos = nowNanos;
        telling = published;
        effects.add(new ReceiveEffect.Hello(node, pending));
    }

    /** Whether an answer echoes the random under way; if so it counts. */
    boolean answered(long echo, long nowNanos) {
        if (pending == 0 || echo != pending) {
            return false;
        }
        pending = 0;
        told = Math.max(told, telling);
        answeredNanos = OptionalLong.of(nowNanos);
        roundTripNanos = OptionalLong.of(nowNanos - sentNanos);
        trouble = "";
        return true;
    }

    void failed(long echo, String why) {
        if (pending != 0 && echo == pending) {
            pending = 0;
            trouble = why;
        }
    }

    /** Why hellos fail; empty when the last one was answered. */
    String trouble() {
        return trouble;
    }

    OptionalLong answeredNanos() {
        return answeredNanos;
    }

    OptionalLong roundTripNanos() {
        return roundTripNanos;
    }
}
