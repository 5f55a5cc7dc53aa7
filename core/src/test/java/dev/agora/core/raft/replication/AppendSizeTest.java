package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** The appends to a follower that is far behind, counted in entries of which four fit into the first. */
class AppendSizeTest {
    private static final List<LogEntryProto> WAITING = Collections.nCopies(100, entry(AppendSize.FIRST_BYTES / 4 - 16));

    private long nanos;
    private long matchIndex;

    private static LogEntryProto entry(int bytes) {
        return LogEntryProto.newBuilder()
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[bytes])))
                .build();
    }

    private AppendSize upTo(long bytes) {
        return new AppendSize(new AppendSize.Bounds(bytes, Duration.ofMillis(500), () -> nanos));
    }

    private List<Integer> appends(AppendSize size, int count, long millisEach) {
        return Stream.generate(() -> {
                    nanos += Duration.ofMillis(millisEach).toNanos();
                    return size.cut(WAITING, matchIndex).size();
                })
                .limit(count)
                .toList();
    }

    @Test
    void growsWhileAnswersAreQuickAndShrinksWhenTheyAreNot() {
        AppendSize size = upTo(8L * AppendSize.FIRST_BYTES);

        assertThat(appends(size, 5, 499)).containsExactly(4, 8, 16, 32, 32);
        assertThat(appends(size, 4, 500)).containsExactly(16, 8, 4, 4);
    }

    @Test
    void shrinksWhenRefusalsAreQuick() {
        AppendSize size = upTo(8L * AppendSize.FIRST_BYTES);
        var _ = appends(size, 3, 1);

        matchIndex = -1;

        assertThat(appends(size, 3, 1)).containsExactly(8, 4, 4);
    }

    @Test
    void sendsOneEntryThatIsLargerThanAnAppendMayBe() {
        assertThat(appends(upTo(1024), 2, 1)).containsExactly(1, 1);
    }
}
