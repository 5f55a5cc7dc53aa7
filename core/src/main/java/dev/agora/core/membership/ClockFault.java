package dev.agora.core.membership;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A difference between the clocks of nodes that an operator should mend.
 *
 * @param nodes the one whose clock is off; or all that were compared, when no majority agrees
 * @param ahead how far it is ahead, negative when it is behind; or how far they lie apart
 * @param than a node whose clock agrees with the majority; empty when nobody can be blamed
 */
record ClockFault(List<NodeId> nodes, Duration ahead, Optional<NodeId> than) {
    /** Copies the list. */
    ClockFault {
        nodes = List.copyOf(nodes);
    }

    /** What is wrong and what to do, as {@code reader} says it to its operator. */
    String words(NodeId reader) {
        long seconds = Math.round(ahead.abs().toMillis() / 1000.0);
        if (than.isEmpty()) {
            String names = nodes.stream().map(NodeId::toString).collect(Collectors.joining(" and "));
            return "the clocks of nodes " + names + " are " + seconds + " s apart; set NTP on all of them";
        }
        boolean isReaders = nodes.contains(reader);
        return "the clock " + (isReaders ? "" : "of node " + nodes.getFirst() + " ") + "is " + seconds + " s "
                + (ahead.isNegative() ? "behind" : "ahead of") + " node " + than.get() + "; set NTP"
                + (isReaders ? "" : " there");
    }

    /** Whether it is the same fault as {@code other}, give or take {@code tolerance}. */
    boolean resembles(ClockFault other, Duration tolerance) {
        return nodes.equals(other.nodes)
                && than.isPresent() == other.than.isPresent()
                && ahead.minus(other.ahead).abs().compareTo(tolerance) <= 0;
    }
}
