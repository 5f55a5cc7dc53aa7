package dev.agora.spi;

import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The present value of a coordinator's counter or gauge. Make it by {@link #counter} or {@link #gauge}.
 *
 * @param name small letters, digits and underscores, a letter first, at most 48; it ends in the unit, as {@code waiting_payloads} does
 * @param kind how its values follow each other
 * @param value {@link Double#NaN} for a gauge whose value is not known now
 * @since 1.3
 */
public record Reading(String name, Kind kind, double value) {
    /** A node takes this many readings of a coordinator and ignores the rest. */
    public static final int MAX_READINGS = 32;

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,47}");

    /** Whether a reading is a counter or a gauge. */
    public enum Kind {
        /** Only grows; it may begin at 0 again with a new connection. */
        COUNTER,
        /** Goes up and down. */
        GAUGE
    }

    /** Checks the name, and that a counter is not negative. */
    public Reading {
        Objects.requireNonNull(kind, "kind");
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a reading must match " + NAME + ", was '" + name + "'");
        }
        if (kind == Kind.COUNTER && (value < 0 || !Double.isFinite(value))) {
            throw new IllegalArgumentException("the counter " + name + " must be 0 or more, was " + value);
        }
    }

    /** How often something has happened. */
    public static Reading counter(String name, long count) {
        return new Reading(name, Kind.COUNTER, (double) count);
    }

    /** How much there is of something now. */
    public static Reading gauge(String name, double value) {
        return new Reading(name, Kind.GAUGE, value);
    }
}
