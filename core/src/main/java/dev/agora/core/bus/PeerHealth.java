package dev.agora.core.bus;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The health of the link over which this node receives one peer's events.
 *
 * @param reason why it is not {@link State#HEARD}; empty when it is
 * @param since when the state or its reason last changed
 * @param lastSeen when its last frame or answer came
 * @param delivered its last frame passed on here, or the baseline from which it is followed
 * @param lag frames that it has published and that are not passed on here
 * @param repaired frames that were missing and came after all, mostly by a fetch
 * @param resyncs times that its events may have been lost for good
 * @param duplicates frames of it that came again or too late, and were dropped
 * @param forged frames in its name that were refused although their seal fits, because they belong to an earlier start
 * @param roundTrip how long its last answer to a hello took
 */
public record PeerHealth(
        NodeId node,
        State state,
        String reason,
        Instant since,
        Optional<Instant> lastSeen,
        long delivered,
        long lag,
        long repaired,
        long resyncs,
        long duplicates,
        long forged,
        Optional<Duration> roundTrip) {
    /** The state of the link, from best to worst. */
    public enum State {
        /** By the coordinator, nothing is missing, and it answers. */
        HEARD,
        /** By node calls, since a coordinator is not up at one end or frames had to be fetched lately, or the two ends use different ones. */
        HEARD_BY_CALLS,
        /** By the coordinator alone: it does not answer node calls, so a loss could not be mended. */
        HEARD_WITHOUT_CALLS,
        /** Frames of it are missing and being fetched. */
        REPAIRING,
        /** Its present start has not proven itself, so its frames are held. */
        UNPROVEN,
        /** Membership does not count it. */
        GONE;

        /** Whether events of it arrive. */
        boolean isHeard() {
            return this == HEARD || this == HEARD_BY_CALLS || this == HEARD_WITHOUT_CALLS;
        }
    }

    /** One line for people: whether {@code self} hears it, and why not. */
    public String words(NodeId self) {
        StringBuilder words = new StringBuilder("node " + self);
        words.append(state.isHeard() ? " hears node " : " does not hear node ").append(node);
        if (state == State.HEARD_BY_CALLS) {
            words.append(" by node RPC");
        }
        if (!reason.isEmpty()) {
            words.append(": ").append(reason);
        }
        words.append("; up to frame ").append(delivered);
        if (lag > 0) {
            words.append(" of ").append(delivered + lag);
        }
        lastSeen.ifPresentOrElse(
                seen -> words.append(", last seen ").append(second(seen)), () -> words.append(", never seen"));
        return words.append("; in this state since ").append(second(since)).toString();
    }

    private static Instant second(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
