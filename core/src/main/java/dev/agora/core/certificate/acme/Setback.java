package dev.agora.core.certificate.acme;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Orders that failed since the last one that succeeded.
 *
 * @param count how many
 * @param since when the first one failed
 * @param next when the next one may be made
 * @param words why the last one failed, and the remedy
 */
record Setback(int count, Instant since, Instant next, String words) {
    private static final Duration FIRST = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofDays(1);
    private static final int MOST_DOUBLINGS = 5;
    private static final int TRIES_BEFORE_EXPIRY = 4;
    private static final double SPREAD = 0.2;
    /** The longest pause that a server is granted: Let's Encrypt counts by the week. */
    private static final Duration MOST_GRANTED = Duration.ofDays(8);

    /** A failure with a longer pause was noted while clocks were ahead. */
    private static final Duration INCREDIBLE = Duration.ofDays(10);

    /** Whether the next order must still wait. */
    boolean holds(Instant now) {
        return now.isBefore(next) && next.isBefore(now.plus(INCREDIBLE));
    }

    /**
     * One more failure. The pause doubles from an hour to a day, give or take a tenth. Around the expiry of the present certificate it is an hour again.
     *
     * @param notBefore when the server takes orders again, if it said so
     * @param expiry when the present certificate ends; empty when there is none
     * @param fraction chooses the pause, from 0 to 1
     */
    static Setback after(
            Optional<Setback> before,
            Instant now,
            String words,
            Optional<Instant> notBefore,
            Optional<Instant> expiry,
            double fraction) {
        int earlier = before.map(Setback::count).orElse(0);
        Duration pause = FIRST.multipliedBy(1L << Math.min(earlier, MOST_DOUBLINGS));
        Duration share = expiry.map(end -> Duration.between(now, end).abs().dividedBy(TRIES_BEFORE_EXPIRY))
                .orElse(LONGEST);
        Duration bounded = Collections.min(List.of(pause, LONGEST, Collections.max(List.of(share, FIRST))));
        Instant next = now.plusMillis((long) (bounded.toMillis() * (1 - SPREAD / 2 + SPREAD * fraction)));
        Instant latest = now.plus(MOST_GRANTED);
        return new Setback(
                earlier + 1,
                before.map(Setback::since).orElse(now),
                notBefore
                        .filter(next::isBefore)
                        .map(asked -> asked.isBefore(latest) ? asked : latest)
                        .orElse(next),
                words);
    }
}
