package dev.agora.core.runtime;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Calendar time, for display and mail headers; never for intervals. Safe for all threads. */
@FunctionalInterface
public interface WallClock extends InstantSource {
    /** The machine's clock. */
    static WallClock system() {
        return Instant::now;
    }

    /** The time when it is known to be right. A clock that compares itself with others may not know yet; any other one takes itself for right. */
    default Optional<Instant> confirmed() {
        return Optional.of(instant());
    }
}
