package dev.agora.core.store.blob;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides how many octets of blobs may be on their way to this node, and which node is asked first. The window grows while chunks take little more than a round
 * trip, and shrinks when they queue. So a long link is filled, and a narrow one is left to the log. Pure; guarded by its owner. Source: RFC 6817, ADR 103.
 */
final class FetchWindow {
    static final int LEAST_OCTETS = 2 * BlobCodec.CHUNK_BYTES;
    static final int MOST_OCTETS = 16 * BlobCodec.CHUNK_BYTES;

    /** After this time all is measured anew, for routes change and silent nodes come back. */
    static final Duration MEMORY = Duration.ofMinutes(5);

    /** RFC 6817 §2.5. */
    private static final long MOST_QUEUED_NANOS = Duration.ofMillis(100).toNanos();

    /** Round trips are compared in these steps, so that the nodes of one site share the work. */
    private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();

    private static final long SILENT = Long.MAX_VALUE;

    /** The shortest of each node, in nanoseconds. */
    private final Map<NodeId, Long> roundTrips = new HashMap<>();

    private long sinceNanos;
    private int limit = LEAST_OCTETS;
    private int underWay;

    FetchWindow(long nowNanos) {
        this.sinceNanos = nowNanos;
    }

    /** Takes room for a chunk; false when there is none. A chunk that a reader waits for has room of its own. */
    boolean tryTake(int octets, boolean isAwaited) {
        boolean fits = underWay + octets <= limit + (isAwaited ? LEAST_OCTETS : 0);
        underWay += fits ? octets : 0;
        return fits;
    }

    /** Frees the room of a chunk whose answer took that long. */
    void answered(NodeId holder, int octets, long nanos) {
        if (octets <= BlobCodec.FIRST_READ_BYTES) {
            roundTrips.merge(holder, nanos, Math::min);
        }
        long roundTrip = roundTrips.getOrDefault(holder, SILENT);
        if (roundTrip == SILENT || nanos - roundTrip > Math.min(roundTrip, MOST_QUEUED_NANOS)) {
            limit = Math.max(LEAST_OCTETS, limit - octets);
        } else if (2 * underWay > limit) { // A window that is not used proves nothing (RFC 7661 §4.3).
            limit = Math.min(MOST_OCTETS, limit + octets);
        }
        underWay -= octets;
    }

    /** Frees the room of a chunk that got no answer. */
    void unanswered(NodeId holder, int octets) {
        roundTrips.put(holder, SILENT);
        limit = LEAST_OCTETS;
        underWay -= octets;
    }

    /** Whether a call of that node has failed since its last round trip was measured. */
    boolean isSilent(NodeId holder) {
        return roundTrips.getOrDefault(holder, 0L) == SILENT;
    }

    /** Sorts nodes by their round trips: those not asked yet come first, silent ones last. Equal ones keep their order. */
    List<NodeId> nearestFirst(List<NodeId> holders, long nowNanos) {
        if (nowNanos - sinceNanos >= MEMORY.toNanos()) {
            sinceNanos = nowNanos;
            roundTrips.clear();
            limit = LEAST_OCTETS; // Its own queue would pass for distance.
        }
        return holders.stream()
                .sorted(Comparator.comparingLong(holder -> roundTrips.getOrDefault(holder, 0L) / STEP_NANOS))
                .toList();
    }
}
