package dev.agora.core.bus.engine;

import dev.agora.core.bus.engine.TrackerEffect.Gap;
import dev.agora.core.model.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node to ask for the first missing frame of one origin: the origin first, then each live peer in turn. It gives up when
 * every node says that it lacks the frame, or after two heartbeats. If a node did not answer, another round follows. That round
 * leaves out an origin that lacks the frame, and asks each peer again, which may have fetched it since.
 *
 * <p>An overdue answer may still be on its way. The next node is asked meanwhile, but no node is asked again while it owes an
 * answer. Confined to the bus lane.
 */
final class FetchPlan {
    private final NodeId origin;
    private final long heartbeatNanos;
    private final Set<NodeId> without = new HashSet<>();
    private final Set<NodeId> failed = new HashSet<>();
    /** When each node was asked whose call has not ended. */
    private final SortedMap<NodeId, Long> owing = new TreeMap<>();

    private final FetchPace pace;
    private OptionalLong gapSinceNanos = OptionalLong.empty();
    private long gapFrom;
    private long askedNanos;
    private long sinceNanos;
    private long notBeforeNanos;
    private @Nullable NodeId asking;
    private String trouble = "";

    FetchPlan(NodeId origin, long heartbeatNanos) {
        this.origin = origin;
        this.heartbeatNanos = heartbeatNanos;
        this.pace = new FetchPace(heartbeatNanos);
    }

    /** The next step in repairing a gap. */
    sealed interface Decision {
        /** Ask this node for the missing frames up to {@code to}, inclusive. */
        record Ask(NodeId node, long to) implements Decision {}

        /** Wait for an answer or for the next round. */
        record Wait() implements Decision {}

        /** Stop asking: the frame cannot be fetched. */
        record GiveUp(String reason) implements Decision {}
    }

    /** No frame is missing any more; an answer under way is still waited for. */
    void mended() {
        gapSinceNanos = OptionalLong.empty();
        gapFrom = 0;
        trouble = "";
        pace.beginAgain();
    }

    /** Since when frames have been missing without a break; empty when none are. */
    OptionalLong gapSinceNanos() {
        return gapSinceNanos;
    }

    /** Gives the repair under way more time. */
    void postpone(long pauseNanos) {
        sinceNanos += pauseNanos;
        askedNanos += pauseNanos;
    }

    /** Whether the last answer was slow; see {@link FetchPace#isSlow}. */
    boolean isSlow() {
        return pace.isSlow();
    }

    /** Decides about a gap; {@code candidates} are the live nodes in the order in which they are to be asked. */
    Decision decide(Gap gap, List<NodeId> candidates, long nowNanos) {
        gapSinceNanos = OptionalLong.of(gapSinceNanos.orElse(nowNanos));
        if (gap.from() != gapFrom) {
            gapFrom = gap.from();
            sinceNanos = nowNanos;
            notBeforeNanos = nowNanos;
            without.clear();
            failed.clear();
        }
        boolean isLate = nowNanos - sinceNanos > 2 * heartbeatNanos;
        if (asking != null) {
            if (nowNanos - askedNanos < (isLate ? heartbeatNanos / 2 : pace.patienceNanos())) {
                return new Decision.Wait();
            }
            trouble = "node " + asking + " has not answered yet";
            asking = null;
            pace.beginAgain();
        }
        if (isLate) {
            return new Decision.GiveUp("frame " + gapFrom + " was not had within two heartbeats" + because());
        }
        if (nowNanos - notBeforeNanos < 0) {
            return new Decision.Wait();
        }
        Optional<NodeId> candidate = candidates.stream()
                .filter(node -> !without.contains(node) && !failed.contains(node) && !owing.containsKey(node))
                .findFirst();
        if (candidate.isPresent()) {
            asking = candidate.get();
            askedNanos = nowNanos;
            owing.put(candidate.get(), nowNanos);
            return new Decision.Ask(candidate.get(), Math.min(gap.to(), gap.from() + pace.frames() - 1));
        }
        if (!candidates.isEmpty() && without.containsAll(candidates)) {
            return new Decision.GiveUp("no node has frame " + gapFrom
                    + ": its origin skipped the number to ask for a resync, or the frame is too old");
        }
        if (trouble.isEmpty() && !owing.isEmpty()) {
            trouble = "node " + owing.firstKey() + " has not answered an earlier question yet";
        }
        failed.clear();
        without.retainAll(Set.of(origin));
        notBeforeNanos = nowNanos + heartbeatNanos / 4;
        return new Decision.Wait();
    }

    /** The asked node answered, perhaps late, with so many frames; none when it lacks the first one. */
    void answered(NodeId asked, int frames, long nowNanos) {
        Long since = owing.remove(asked);
        if (since != null && frames > 0) {
            pace.answered(frames, nowNanos - since);
        }
        if (asked.equals(asking)) {
            asking = null;
            if (frames == 0) {
                without.add(asked);
                trouble = "node " + asked + " has it no longer";
            }
        }
    }

    /** The asked node did not answer. */
    void failed(NodeId asked, String why) {
        owing.remove(asked);
        if (asked.equals(asking)) {
            asking = null;
            failed.add(asked);
            trouble = "node " + asked + " did not answer: " + why;
        }
    }

    /** Why the gap is still there, in words. */
    String words() {
        return asking == null ? trouble : "node " + asking + " is asked" + (trouble.isEmpty() ? "" : "; " + trouble);
    }

    private String because() {
        return trouble.isEmpty() ? "" : ": " + trouble;
    }
}
