package dev.agora.core.bus.engine;

import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the bus's state for one peer. Times are nanoseconds on the bus's clock.
 *
 * @param standing whether it counts as a member
 * @param why the reason of its standing
 * @param boot the start that is followed; null when none is proven yet
 * @param delivered last sequence passed to the listeners, or the baseline
 * @param published highest sequence known to be published
 * @param gapSinceNanos since when frames are missing; empty when none are
 * @param repairWords what is done about the gap, in words
 * @param lastFrameNanos when its last frame came
 * @param lastAnswerNanos when it last answered a hello
 * @param roundTripNanos how long that answer took
 * @param helloTrouble why hellos have been failing since the last answer; empty when they do not
 * @param lastLossNanos when a fetch last brought a frame before the coordinator did
 */
public record PeerView(
        NodeId node,
        MemberFact.Standing standing,
        String why,
        @Nullable BootId boot,
        long delivered,
        long published,
        OptionalLong gapSinceNanos,
        String repairWords,
        OptionalLong lastFrameNanos,
        OptionalLong lastAnswerNanos,
        OptionalLong roundTripNanos,
        String helloTrouble,
        OptionalLong lastLossNanos,
        PeerCounts counts) {
    /** Frames that are published and not delivered here. */
    public long lag() {
        return Math.max(0, published - delivered);
    }

    /** The counters of one peer. */
    public record PeerCounts(long repaired, long resyncs, long duplicates, long refused) {}
}
