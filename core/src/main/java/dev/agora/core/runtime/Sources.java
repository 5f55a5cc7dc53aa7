package dev.agora.core.runtime;

/** The clocks and the random source: the system's in a running node, fakes in a test. */
public record Sources(WallClock clock, Ticker ticker, RandomSource random) {
    /** The system's own. */
    public static Sources system() {
        return new Sources(WallClock.system(), Ticker.system(), RandomSource.secure());
    }
}
