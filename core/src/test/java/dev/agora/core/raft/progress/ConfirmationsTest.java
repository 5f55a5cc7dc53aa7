package dev.agora.core.raft.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a leader makes of the indexes that its followers have confirmed. */
class ConfirmationsTest {
    @ParameterizedTest
    @CsvSource({"3, 7 5, 7, ab", "5, 9 7 7 7, 7, bcd", "5, 9 3 2, 3, abc", "5, 9, -1, a", "7, 9 9 7 7 7 6, 7, cdef"})
    void findsTheIndexOfAMajorityAndWhoCouldBeElected(int voters, String indexes, long ofMajority, String successors) {
        Map<RaftPeerId, Long> flushed = new HashMap<>();
        for (String index : indexes.split(" ", -1)) {
            flushed.put(RaftPeerId.valueOf(Character.toString('a' + flushed.size())), Long.valueOf(index));
        }

        Confirmations others = new Confirmations(flushed, voters);

        assertThat(others.ofMajority()).isEqualTo(ofMajority);
        assertThat(others.successors().stream()
                        .map(RaftPeerId::toString)
                        .sorted()
                        .collect(Collectors.joining()))
                .isEqualTo(successors);
    }
}
