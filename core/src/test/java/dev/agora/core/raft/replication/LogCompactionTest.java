package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a snapshot is taken. */
class LogCompactionTest {
    @ParameterizedTest
    @CsvSource({
        "128, PT0S, false, false",
        "129, PT0S, false, true",
        "0, PT5S, false, true",
        "2048, PT24H, true, false",
        "2049, PT0S, true, true",
        "0, PT25H, true, true"
    })
    void waitsLongerWhileAMemberIsBehind(long mebibytes, Duration wanted, boolean isMemberBehind, boolean isDue) {
        assertThat(LogCompaction.isDue(mebibytes << 20, wanted, isMemberBehind)).isEqualTo(isDue);
    }
}
