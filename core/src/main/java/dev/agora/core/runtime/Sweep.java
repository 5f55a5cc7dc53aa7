package dev.agora.core.runtime;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Things that are each to be looked at once more, by one thread at a time. However often they are asked for, each waits only once. After a failure the sweep goes on
 * where it was, so the last one is reached too. Safe for all threads.
 */
public final class Sweep<T> {
    private final SequencedSet<T> due = new LinkedHashSet<>();
    private boolean isRunning;

    /** Adds those that do not wait already. */
    public synchronized void add(Collection<T> things) {
        due.addAll(things);
    }

    /** Looks at all that wait, unless another thread does. When {@code look} throws, its thing waits again, behind the others, and the caller must run the sweep later. */
    public void run(Consumer<T> look) {
        for (Optional<T> next = next(false); next.isPresent(); next = next(true)) {
            try {
                look.accept(next.get());
            } catch (RuntimeException | Error failed) {
                stopAt(next.get());
                throw failed;
            }
        }
    }

    private synchronized Optional<T> next(boolean isRunner) {
        if (isRunning && !isRunner) {
            return Optional.empty();
        }
        isRunning = !due.isEmpty();
        return isRunning ? Optional.of(due.removeFirst()) : Optional.empty();
    }

    private synchronized void stopAt(T failed) {
        due.add(failed);
        isRunning = false;
    }
}
