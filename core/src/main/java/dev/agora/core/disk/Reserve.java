package dev.agora.core.disk;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The disk space that a node keeps free, and the steps to take when it runs short. Pure. The ballast is a part of the
 * reserve: it counts as free space, whether its file exists or not.
 *
 * @param minFreeBytes free space below which no new mail is taken ({@code data.min-free})
 * @param ballastBytes size of the file that is given up before the disk is full
 */
public record Reserve(long minFreeBytes, long ballastBytes) {
    private static final long MIB = 1024 * 1024;

    /** What opening a replica takes: a piece of the log, and rows that the store had in memory. Below it a node neither starts nor takes mail. */
    public static final long LEAST_BYTES = 16 * MIB;

    private static final long MOST_BY_DEFAULT = 512 * MIB;
    private static final long MOST_BALLAST = 64 * MIB;
    private static final long FASTEST_DISK = 2048 * MIB;
    private static final long LONGEST_REST_MILLIS = 2_000;

    /** The reserve of a disk. An empty {@code minFree} means 512 MiB or 3 % of the disk, whichever is less, and no less than 16 MiB. */
    public static Reserve of(OptionalLong minFree, long diskBytes) {
        long bytes = Math.max(LEAST_BYTES, minFree.orElse(Math.min(MOST_BY_DEFAULT, diskBytes / 100 * 3)));
        return new Reserve(bytes, Math.min(MOST_BALLAST, bytes / 2));
    }

    /** Whether the disk is short of space. One that was needs a little more to count as recovered, so that the answer does not flap. */
    public boolean isShort(long freeBytes, boolean isBallastHeld, boolean wasShort) {
        long free = freeBytes + (isBallastHeld ? ballastBytes : 0);
        return free < minFreeBytes + (wasShort ? minFreeBytes / 16 : 0);
    }

    /** Whether the ballast must go now, so that what may not fail finds space. */
    public boolean givesUpBallast(long freeBytes) {
        return freeBytes < ballastBytes;
    }

    /** How long nobody needs to look, because not even a disk that writes 2 GiB a second comes near the reserve meanwhile; at most two seconds. */
    public Duration rest(long freeBytes) {
        long untilShort = freeBytes - 2 * minFreeBytes;
        return Duration.ofMillis(Math.clamp(untilShort / (FASTEST_DISK / 1_000), 0, LONGEST_REST_MILLIS));
    }

    /** Whether there is room to make the ballast, far enough from where it would be given up again. */
    public boolean hasRoomForBallast(long freeBytes) {
        return ballastBytes > 0 && freeBytes >= 3 * ballastBytes;
    }
}
