package dev.agora.core.certificate.acme;

import dev.agora.core.certificate.KeyedChain;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * When a certificate is to be renewed.
 *
 * @param window what the ACME server suggested (RFC 9773); empty when it suggests nothing
 * @param renew the time that was chosen: in the window, else after two thirds of the certificate's life
 * @param ask when the server is to be asked again, for it may want a certificate renewed at once
 */
record Suggestion(Optional<Window> window, Instant renew, Instant ask) {
    /** A new certificate is left alone for so long, or for a third of its life. A wrong clock must not cause one order after another. */
    private static final Duration REST = Duration.ofMinutes(30);

    private static final int SHARES = 3;

    /** A span of time. */
    record Window(Instant begin, Instant end) {
        /** @throws IllegalArgumentException when it ends before it begins */
        Window {
            if (end.isBefore(begin)) {
                throw new IllegalArgumentException("a window from " + begin + " cannot end at " + end);
            }
        }
    }

    /** For a new certificate, of which the server was not asked yet. */
    static Suggestion first(KeyedChain chain, Instant now) {
        Duration third = Duration.between(afterTwoThirds(chain), chain.ends());
        Instant earliest = now.plus(Collections.min(List.of(REST, third)));
        return new Suggestion(Optional.empty(), Collections.max(List.of(afterTwoThirds(chain), earliest)), earliest);
    }

    /** Whether its times lie behind the certificate's end, because the clock was far ahead when they were chosen. */
    boolean isIncredible(KeyedChain chain, Instant now) {
        return renew.isAfter(chain.ends()) && renew.isAfter(now.plus(REST.multipliedBy(2)));
    }

    static Instant afterTwoThirds(KeyedChain chain) {
        Duration life = Duration.between(chain.begins(), chain.ends());
        return chain.ends().minus(life.dividedBy(SHARES));
    }

    /**
     * After another answer of the server. A time is chosen once for each window, evenly, so that not all clients of an authority come together (RFC 9773 §4.2).
     *
     * @param fraction chooses in a new window, from 0 to 1
     */
    Suggestion updated(Optional<Window> told, Instant askAgain, KeyedChain chain, double fraction) {
        if (told.equals(window)) {
            return new Suggestion(window, renew, askAgain);
        }
        Instant chosen = told.map(span -> span.begin().plusMillis((long)
                        (fraction * Duration.between(span.begin(), span.end()).toMillis())))
                .orElseGet(() -> afterTwoThirds(chain));
        return new Suggestion(told, chosen, askAgain);
    }
}
