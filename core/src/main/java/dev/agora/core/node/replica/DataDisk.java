package dev.agora.core.node.replica;

import dev.agora.core.disk.Ballast;
import dev.agora.core.disk.DiskGauge;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.disk.Reserve;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.store.rocks.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disk that holds a node's data. A starting node waits here for free space, because opening on a full disk would
 * leave files half written.
 */
public record DataDisk(Path path, DiskGauge gauge, Ballast ballast) {
    /** System property of the system tests: a file with the number of bytes that count as free, while it exists. */
    private static final String PRETENDED = "agora.test.free-space";

    private static final Logger log = LoggerFactory.getLogger(DataDisk.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The disk of {@code data.path}, which need not exist yet. */
    public static DataDisk of(Path path) {
        String pretended = System.getProperty(PRETENDED, "");
        DiskGauge gauge = DiskGauge.of(path);
        return new DataDisk(
                path, pretended.isEmpty() ? gauge : pretending(gauge, Path.of(pretended)), new Ballast(path));
    }

    private static DiskGauge pretending(DiskGauge gauge, Path file) {
        log.warn("the free space is read from {}, by the system property {}: for system tests only", file, PRETENDED);
        return () -> {
            DiskSpace real = gauge.read();
            return Files.exists(file)
                    ? new DiskSpace(Long.parseLong(Files.readString(file).strip()), real.totalBytes())
                    : real;
        };
    }

    /** Returns when there is enough space to start; gives up the ballast for it. Says once that it waits. */
    public void awaitRoom() throws IOException {
        long free = gauge.read().freeBytes();
        if (free < Reserve.LEAST_BYTES && ballast.release()) {
            log.warn("the ballast is given up so that the node can start: the disk had {} free", DiskSpace.words(free));
            free = gauge.read().freeBytes();
        }
        if (free >= Reserve.LEAST_BYTES) {
            return;
        }
        log.error(
                "the node waits for space before it starts: the disk of {} has {} free and {} are needed; make room{}",
                path,
                DiskSpace.words(free),
                DiskSpace.words(Reserve.LEAST_BYTES),
                SetAside.leftovers(path));
        while (gauge.read().freeBytes() < Reserve.LEAST_BYTES) {
            pause();
        }
        log.info("the disk of {} has room, the node starts", path);
    }

    /** Opens the store, again and again while its disk is full. Says once that it waits. */
    public <T> T open(Supplier<T> store) throws IOException {
        boolean isTold = false;
        while (true) {
            try {
                return store.get();
            } catch (StoreException failed) {
                if (!failed.isFull()) {
                    throw failed;
                }
                if (!isTold) {
                    isTold = true;
                    log.error(
                            "the node waits for space before it starts; make room: {}{}",
                            failed.getMessage(),
                            SetAside.leftovers(path));
                }
                ballast.release();
                pause();
            }
        }
    }

    private static void pause() {
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("interrupted while the node waited for space on its disk");
        }
        LockSupport.parkNanos(PAUSE.toNanos());
    }
}
