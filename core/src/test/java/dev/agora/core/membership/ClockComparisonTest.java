package dev.agora.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the clocks of a cluster say together: the time that counts, and whose clock is off. */
class ClockComparisonTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration TOLERANCE = Duration.ofSeconds(10);
    private static final long HOUR = 3600;

    @Test
    void followsTheMajorityWhoeverIsOff() {
        assertThat(time(3, HOUR, 0, 0)).contains(NOW);
        assertThat(time(3, -HOUR, 0, 0)).contains(NOW);
        assertThat(time(3, HOUR, 0, -HOUR)).contains(NOW);
        assertThat(time(5, HOUR, 2 * HOUR, 0, 0, 0)).contains(NOW);
    }

    @Test
    void takesNoTimeThatFewerThanAMajorityHaveReached() {
        assertThat(time(2, HOUR, 0)).contains(NOW);
        assertThat(time(4, HOUR, HOUR, 0, 0)).contains(NOW);
        assertThat(time(3, HOUR, HOUR, 0)).contains(NOW.plusSeconds(HOUR));
    }

    @Test
    void countsAVoterWhoseClockIsUnknownAsBehind() {
        assertThat(time(3, HOUR, 0)).contains(NOW);
        assertThat(time(3, 0)).isEmpty();
        assertThat(time(1, HOUR)).contains(NOW.plusSeconds(HOUR));
        assertThat(time(0, 0)).isEmpty();
    }

    @Test
    void goesBackOnlyAsFarAsAMajorityIsBehind() {
        assertThat(believing(NOW, 3, -HOUR, 0)).contains(NOW);
        assertThat(believing(NOW.minusSeconds(60), 2, -HOUR, 0)).contains(NOW.minusSeconds(60));
        assertThat(believing(NOW.plusSeconds(HOUR), 3, -HOUR, 0)).contains(NOW);
        assertThat(believing(NOW.plusSeconds(HOUR), 3, 0, 0, HOUR)).contains(NOW);
        assertThat(believing(NOW, 5, -HOUR, -HOUR, 0, HOUR)).contains(NOW);
    }

    @Test
    void blamesTheOddOneOutAlone() {
        assertThat(words(2, HOUR, 0, 2))
                .containsExactly("the clock of node 1 is 3600 s ahead of node 2; set NTP there");
        assertThat(words(1, HOUR, 0, 2)).containsExactly("the clock is 3600 s ahead of node 2; set NTP");
        assertThat(words(3, 0, 1, -120)).containsExactly("the clock is 120 s behind node 1; set NTP");
    }

    @Test
    void blamesEachOfTwoThatAreOff() {
        assertThat(words(5, HOUR, 0, 0, -60, 0))
                .containsExactly(
                        "the clock of node 4 is 60 s behind node 2; set NTP there",
                        "the clock of node 1 is 3600 s ahead of node 2; set NTP there");
    }

    @Test
    void blamesNobodyWhenNoMajorityAgrees() {
        assertThat(words(1, HOUR, 0))
                .containsExactly("the clocks of nodes 1 and 2 are 3600 s apart; set NTP on all of them");
        assertThat(words(1, HOUR, 0, -HOUR))
                .containsExactly("the clocks of nodes 1 and 2 and 3 are 7200 s apart; set NTP on all of them");
    }

    @Test
    void findsNothingWhereClocksAgree() {
        assertThat(words(1, 0)).isEmpty();
        assertThat(words(1, 0, 4, -5)).isEmpty();
    }

    /** For a node that remembers no time. */
    private static Optional<Instant> time(int voters, long... aheadSeconds) {
        return believing(Instant.EPOCH, voters, aheadSeconds);
    }

    private static Optional<Instant> believing(Instant believed, int voters, long... aheadSeconds) {
        List<NodeId> all = java.util.stream.IntStream.rangeClosed(1, voters)
                .mapToObj(NodeId::new)
                .toList();
        return ClockComparison.time(clocks(aheadSeconds), all, TOLERANCE, () -> believed);
    }

    private static List<String> words(int reader, long... aheadSeconds) {
        return ClockComparison.faults(clocks(aheadSeconds), TOLERANCE).stream()
                .map(fault -> fault.words(new NodeId(reader)))
                .toList();
    }

    /** The clocks of nodes 1, 2 and so on. */
    private static Map<NodeId, Instant> clocks(long... aheadSeconds) {
        Map<NodeId, Instant> clocks = new HashMap<>();
        for (long ahead : aheadSeconds) {
            clocks.put(new NodeId(clocks.size() + 1), NOW.plusSeconds(ahead));
        }
        return clocks;
    }
}
