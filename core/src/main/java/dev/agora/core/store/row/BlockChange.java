package dev.agora.core.store.row;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/**
 * The latest block or unblock of one range of addresses. An unblock is kept too, so that a block which arrives late
 * cannot undo it. The later change wins whatever the order of arrival, so all nodes and the log agree in the end.
 *
 * @param range canonical CIDR form
 * @param isBlocked false when the block was lifted
 * @param until end of the block, in whole milliseconds; {@link #FOREVER} for one without an end; of a lifted one when it was lifted
 * @param reason in words
 * @param version hybrid time: later than all versions on this range that its author had seen
 */
public record BlockChange(String range, boolean isBlocked, Instant until, String reason, long version) {
    /** End of a block without one: the last second of the year 9999. */
    public static final Instant FOREVER = Instant.ofEpochSecond(253_402_300_799L);

    /** The {@link #state} of a range that is not blocked. */
    public static final String NO_BLOCK = "none";

    /** How long a change is remembered after its block has ended or was lifted. Part of the log's format. */
    public static final Duration KEPT = Duration.ofDays(7);

    /** Longest reason in characters. */
    public static final int MAX_REASON = 256;

    /** Bits of a version below the milliseconds. */
    private static final int COUNTER_BITS = 12;

    /** Cuts what is too long or too fine. */
    public BlockChange {
        until = (until.isAfter(FOREVER) ? FOREVER : until).truncatedTo(ChronoUnit.MILLIS);
        reason = reason.length() <= MAX_REASON ? reason : reason.substring(0, MAX_REASON);
    }

    /** The first version of a moment in hybrid time. */
    public static long versionAt(Instant time) {
        return time.toEpochMilli() << COUNTER_BITS;
    }

    /** When it was said, by its version. */
    public Instant saidAt() {
        return Instant.ofEpochMilli(version >> COUNTER_BITS);
    }

    /** Whether this is the later word of the two; of one version the one that blocks, for longer, wins. */
    public boolean isAfter(BlockChange other) {
        if (version != other.version) {
            return version > other.version;
        }
        if (isBlocked != other.isBlocked) {
            return isBlocked;
        }
        if (!isBlocked) {
            return false;
        }
        int longer = until.compareTo(other.until);
        return longer != 0 ? longer > 0 : reason.compareTo(other.reason) > 0;
    }

    /** Whether it keeps its addresses out at a time. */
    public boolean isInForce(Instant now) {
        return isBlocked && now.isBefore(until);
    }

    /** Names this change in an administrator's {@code ifInState}. */
    public String state() {
        return isBlocked ? Long.toString(version) : NO_BLOCK;
    }

    /** Whether a block has no end. */
    public boolean isForever() {
        return Objects.equals(until, FOREVER);
    }

    /** How long a block lasts, in words. */
    public String end() {
        return isForever() ? "until it is lifted" : "until " + until;
    }
}
