package dev.agora.core.membership;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Compares the clocks of several nodes, all read at the same moment. Pure. */
final class ClockComparison {
    private ClockComparison() {}

    /**
     * The cluster's time; empty when the clocks of a majority of the voters are not known. It is the time that was believed so far, unless a majority
     * is later or earlier than that. So one clock that is off, by whatever, moves it by no more than the others differ.
     *
     * @param believed asked only when the clocks leave more than {@code tolerance} open, as do two that differ while a third is unknown
     */
    static Optional<Instant> time(
            Map<NodeId, Instant> clocks, Collection<NodeId> voters, Duration tolerance, Supplier<Instant> believed) {
        List<Instant> known = voters.stream()
                .map(clocks::get)
                .filter(Objects::nonNull)
                .sorted()
                .toList();
        int majority = voters.size() / 2 + 1;
        if (known.size() < majority) {
            return Optional.empty();
        }
        Instant earliest = known.get(known.size() - majority);
        Instant latest = known.get(majority - 1);
        if (!latest.isAfter(earliest.plus(tolerance))) {
            return Optional.of(earliest);
        }
        Instant time = believed.get();
        return Optional.of(time.isBefore(earliest) ? earliest : time.isAfter(latest) ? latest : time);
    }

    /**
     * The clocks that are off by more than {@code tolerance}. Where a majority agrees, each other one is blamed by itself; where none does, one
     * fault names them all.
     */
    static List<ClockFault> faults(Map<NodeId, Instant> clocks, Duration tolerance) {
        List<Map.Entry<NodeId, Instant>> ordered =
                clocks.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
        List<Map.Entry<NodeId, Instant>> agreeing = largestGroup(ordered, tolerance);
        if (agreeing.size() == ordered.size()) {
            return List.of();
        }
        if (2 * agreeing.size() <= ordered.size()) {
            Duration apart = Duration.between(
                    ordered.getFirst().getValue(), ordered.getLast().getValue());
            List<NodeId> all = clocks.keySet().stream().sorted().toList();
            return List.of(new ClockFault(all, apart, Optional.empty()));
        }
        Map.Entry<NodeId, Instant> right = Collections.min(agreeing, Map.Entry.comparingByKey());
        List<ClockFault> faults = new ArrayList<>();
        for (Map.Entry<NodeId, Instant> clock : ordered) {
            if (!agreeing.contains(clock)) {
                Duration ahead = Duration.between(right.getValue(), clock.getValue());
                faults.add(new ClockFault(List.of(clock.getKey()), ahead, Optional.of(right.getKey())));
            }
        }
        return faults;
    }

    /** The most clocks that lie within {@code tolerance} of each other; of two such groups the earlier one. */
    private static List<Map.Entry<NodeId, Instant>> largestGroup(
            List<Map.Entry<NodeId, Instant>> ordered, Duration tolerance) {
        List<Map.Entry<NodeId, Instant>> largest = List.of();
        for (int first = 0; first < ordered.size(); first++) {
            Instant end = ordered.get(first).getValue().plus(tolerance);
            int next = first;
            while (next < ordered.size() && !ordered.get(next).getValue().isAfter(end)) {
                next++;
            }
            if (next - first > largest.size()) {
                largest = ordered.subList(first, next);
            }
        }
        return largest;
    }
}
