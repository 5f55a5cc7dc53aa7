package dev.agora.core.store.rocks;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a write that found no space on the disk until there is some. The log's thread waits meanwhile: no entry is lost, and reads go on.
 * Mostly RocksDB takes writes again some seconds after space returned. It never does when it could not begin a write-ahead log; then the write fails, and the
 * node opens the store again. The wait is seen and ended by all threads.
 */
final class SpaceWait {
    private static final Logger log = LoggerFactory.getLogger(SpaceWait.class);

    /** RocksDB looks for room every 5 s, and then flushes. */
    private static final int MOST_TRIES_WITH_ROOM = 200;

    private final Duration pause;

    private volatile boolean isWaiting;
    private volatile boolean isAllowed = true;

    SpaceWait() {
        this(Duration.ofMillis(100));
    }

    /** With that pause between two tries. */
    SpaceWait(Duration pause) {
        this.pause = pause;
    }

    /** One write of RocksDB; repeated as a whole. */
    @FunctionalInterface
    interface Write {
        /** Writes. */
        void run() throws RocksDBException;
    }

    /** A look at the disk. */
    @FunctionalInterface
    interface Room {
        /** Whether it shows enough space to open the store again. */
        boolean suffices() throws RocksDBException;
    }

    /** Whether a write waits for space now. */
    boolean isWaiting() {
        return isWaiting;
    }

    /** Whether writes may wait from now on; when not, those that find no space fail. */
    void allow(boolean may) {
        isAllowed = may;
    }

    /**
     * Does the write.
     *
     * @throws RocksDBException when it fails for another reason than space, may not wait, or goes on failing although there is room
     */
    void run(Write write, Room room) throws RocksDBException {
        int triesWithRoom = 0;
        while (true) {
            try {
                write.run();
                if (isWaiting) {
                    isWaiting = false;
                    log.info("the store has space again and goes on");
                }
                return;
            } catch (RocksDBException failed) {
                if (!isAllowed || !isNoSpace(failed) || Thread.currentThread().isInterrupted()) {
                    isWaiting = false;
                    throw failed;
                }
                triesWithRoom = room.suffices() ? triesWithRoom + 1 : 0;
                if (triesWithRoom == MOST_TRIES_WITH_ROOM) {
                    isWaiting = false;
                    throw new RocksDBException(failed.getMessage() + ", although the disk shows room");
                }
                if (!isWaiting) {
                    isWaiting = true;
                    log.error(
                            "the store finds no space and waits for it; make room on the disk: {}",
                            failed.getMessage());
                }
                LockSupport.parkNanos(pause.toNanos());
            }
        }
    }

    static boolean isNoSpace(RocksDBException failed) {
        Status status = failed.getStatus();
        return status != null && status.getSubCode() == Status.SubCode.NoSpace;
    }
}
