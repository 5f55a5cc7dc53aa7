package dev.agora.distribution.mail;

import java.util.Locale;

/**
 * A demand of the specification and whether it is met.
 *
 * @param demand the limit in words
 * @param verdict met or missed, or nothing where nothing is demanded
 */
record Bar(String demand, String verdict) {
    /** Nothing is demanded. */
    static final Bar NONE = new Bar("–", "");

    private static final double PERCENT = 100;

    /** At least so much; a figure that is not a number misses it. */
    static Bar atLeast(double measured, double limit, String unit) {
        return new Bar("≥ " + Figure.number(limit) + " " + unit, verdict(measured >= limit));
    }

    /** At most so much; a figure that is not a number misses it. */
    static Bar atMost(double measured, double limit, String unit) {
        return new Bar("≤ " + Figure.number(limit) + " " + unit, verdict(measured <= limit));
    }

    /** At least so many times another figure. */
    static Bar timesDovecot(double measured, double dovecot, double limit) {
        return new Bar(String.format(Locale.ROOT, "≥ %.1f × Dovecot", limit), verdict(measured >= limit * dovecot));
    }

    /** At least such a part of another figure; {@code whose} names its owner, as "the leader's". */
    static Bar partOf(String whose, double measured, double other, double part) {
        return new Bar(
                String.format(Locale.ROOT, "≥ %.0f %% of %s", part * PERCENT, whose),
                verdict(measured >= part * other));
    }

    private static String verdict(boolean isMet) {
        return isMet ? "met" : "**missed**";
    }
}
