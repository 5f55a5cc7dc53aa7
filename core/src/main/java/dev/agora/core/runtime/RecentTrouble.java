package dev.agora.core.runtime;

import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Keeps a trouble for ten minutes, for a health check that cannot probe whether it has ended: only a neighbour's next try would show that. It
 * also logs it, once a minute at most. Safe for all threads.
 */
public final class RecentTrouble {
    private static final Duration KEPT = Duration.ofMinutes(10);

    private final Logger log;
    private final Ticker ticker;
    private final Repeats repeats = new Repeats(Duration.ofMinutes(1));
    private volatile Optional<Noted> last = Optional.empty(); // Published to the health checks.

    private record Noted(String words, long nanos) {}

    /** One that warns in the log of its owner. */
    public RecentTrouble(Logger log, Ticker ticker) {
        this.log = log;
        this.ticker = ticker;
    }

    /** It has happened again; {@code words} give cause and remedy. */
    public void note(String words) {
        last = Optional.of(new Noted(words, ticker.nanos()));
        if (repeats.next() > 0) {
            log.warn("{}", words);
        }
    }

    /** A try has shown that it is over. */
    public void end() {
        last = Optional.empty();
    }

    /** The last words; empty when there were none for ten minutes. */
    public Optional<String> words() {
        return last.filter(noted -> ticker.nanos() - noted.nanos < KEPT.toNanos())
                .map(noted ->
                        noted.words + ". This warning ends " + KEPT.toMinutes() + " minutes after the last such case");
    }
}
