package dev.agora.core.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Probes things that have failed until they work again, so that a health check can name a lasting fault, and stop naming it, while no client
 * tries. Safe for all threads; the probes run on a lane of their own.
 *
 * @param <T> what is probed; the caller bounds how many different ones there are
 */
public final class Probes<T> implements AutoCloseable {
    private final Lane lane;
    private final Duration pause;
    private final Probe<T> probe;

    /** What is being probed, each with its last failure. */
    private final Map<T, Optional<String>> suspects = new ConcurrentHashMap<>();

    /** One try; may block. */
    @FunctionalInterface
    public interface Probe<T> {
        /** Returns when the suspect works. @throws IOException with words for the operator, when it does not */
        void run(T suspect) throws IOException;
    }

    /** Starts no thread until there is a suspect. {@code pause} lies between two tries of one suspect. */
    public Probes(String name, Duration pause, Probe<T> probe) {
        this.lane = new Lane(name);
        this.pause = pause;
        this.probe = probe;
    }

    /** Begins to probe something, unless that is under way. Does not block. */
    public void suspect(T suspect) {
        if (suspects.putIfAbsent(suspect, Optional.empty()) == null) {
            lane.retry(pause, () -> passes(suspect));
        }
    }

    /** Why one of the suspects has failed its last probe; empty when none has. */
    public Optional<String> failure() {
        return suspects.values().stream().flatMap(Optional::stream).findAny();
    }

    private boolean passes(T suspect) {
        try {
            probe.run(suspect);
            suspects.remove(suspect);
            return true;
        } catch (IOException failed) {
            suspects.put(suspect, Optional.of(Causes.words(failed)));
            return false;
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
