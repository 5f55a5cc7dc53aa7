package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often a leader reads a snapshot that a follower asks for again and again. */
class SnapshotCheckTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger readings = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"0, 10", "60, 1200"})
    void readsItAgainTheLaterTheLongerThatTakes(long minutes, long trustedMinutes, @TempDir Path folder)
            throws IOException {
        SnapshotInfo snapshot =
                new FileListSnapshotInfo(List.of(new FileInfo(Files.createFile(folder.resolve("table")), null)), 1, 1);
        SnapshotCheck check = new SnapshotCheck(_ -> read(minutes), nanos::get, Duration.ofMinutes(1));
        assertThat(check.awaitSound(snapshot)).isTrue();

        nanos.addAndGet(TimeUnit.MINUTES.toNanos(trustedMinutes));
        assertThat(check.awaitSound(snapshot)).isTrue();
        assertThat(readings).hasValue(1);

        nanos.incrementAndGet();
        assertThat(check.awaitSound(snapshot)).isTrue();
        assertThat(readings).hasValue(2);
    }

    @Test
    void takesALackOfDescriptorsForNoDamage(@TempDir Path folder) throws IOException {
        SnapshotInfo snapshot =
                new FileListSnapshotInfo(List.of(new FileInfo(Files.createFile(folder.resolve("table")), null)), 1, 1);
        SnapshotCheck check = new SnapshotCheck(
                _ -> {
                    if (readings.getAndIncrement() == 0) {
                        throw new FileSystemException("table", null, "Too many open files");
                    }
                    return Optional.empty();
                },
                () -> nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(500)),
                Duration.ofMillis(10));

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            assertThat(check.isDamaged(snapshot)).isFalse();
            return check.awaitSound(snapshot);
        });
        assertThat(readings).hasValue(2);
    }

    private Optional<String> read(long minutes) {
        readings.incrementAndGet();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(minutes));
        return Optional.empty();
    }
}
