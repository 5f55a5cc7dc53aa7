package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Writes that find no space. */
class SpaceWaitTest {
    private final SpaceWait wait = new SpaceWait(Duration.ZERO);
    private final AtomicInteger tries = new AtomicInteger();

    @BeforeAll
    static void loadLibrary() {
        RocksDB.loadLibrary();
    }

    @Test
    void repeatsAWriteUntilThereIsSpace() throws RocksDBException {
        onFullDisk(() -> {
            assertThat(wait.isWaiting()).isEqualTo(tries.get() > 0);
            if (tries.incrementAndGet() < 3) {
                throw failure(Status.SubCode.NoSpace);
            }
        });

        assertThat(tries).hasValue(3);
        assertThat(wait.isWaiting()).isFalse();
    }

    @Test
    void failsAtOnceForAnotherReason() {
        assertThatThrownBy(() -> onFullDisk(() -> {
                    tries.incrementAndGet();
                    throw failure(Status.SubCode.StaleFile);
                }))
                .isInstanceOf(RocksDBException.class);
        assertThat(tries).hasValue(1);
    }

    @Test
    void failsWhenItMayNotWaitAnyMore() {
        assertThatThrownBy(() -> onFullDisk(() -> {
                    if (tries.incrementAndGet() == 2) {
                        wait.allow(false);
                    }
                    throw failure(Status.SubCode.NoSpace);
                }))
                .isInstanceOf(RocksDBException.class);
        assertThat(tries).hasValue(2);
        assertThat(wait.isWaiting()).isFalse();
    }

    @Test
    void givesUpOnlyWhenTheDiskHasHadRoomForLong() {
        SpaceWait.Write stuck = () -> {
            tries.incrementAndGet();
            throw failure(Status.SubCode.NoSpace);
        };

        assertThatThrownBy(() -> wait.run(stuck, () -> tries.get() < 100 || tries.get() > 1_000))
                .isInstanceOfSatisfying(
                        RocksDBException.class,
                        failed -> assertThat(SpaceWait.isNoSpace(failed))
                                .as("a failure that passes by itself")
                                .isFalse());

        assertThat(tries).hasValue(1_200);
        assertThat(wait.isWaiting()).isFalse();
    }

    private void onFullDisk(SpaceWait.Write write) throws RocksDBException {
        wait.run(write, () -> false);
    }

    private static RocksDBException failure(Status.SubCode code) {
        return new RocksDBException("test", new Status(Status.Code.IOError, code, "test"));
    }
}
