package dev.agora.core.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A task that a {@link Lane} repeats each period, and less often while the task finds nothing to do. A thread that wakes costs an idle node more than the
 * task itself (ADR 33). Whoever gives the task something to do calls {@link #stir}. Safe for all threads.
 */
public final class Poll {
    private final Lane lane;
    private final Duration period;
    private final Supplier<Duration> task;
    private final AtomicReference<State> state = new AtomicReference<>(State.AWAKE);

    /** Confined to the lane, as is the next. */
    private @Nullable LaneTimer next;

    private long begunNanos;

    private enum State {
        STIRRED,
        AWAKE,
        RESTING
    }

    /**
     * Runs nothing until it is started.
     *
     * @param task runs on the lane, and returns how long it may rest. It runs again after one period if it returns less, throws, or was stirred since its last run began
     */
    public Poll(Lane lane, Duration period, Supplier<Duration> task) {
        this.lane = lane;
        this.period = period;
        this.task = task;
    }

    /** Runs the task for the first time, soon. */
    public void start() {
        lane.execute(this::run);
    }

    /** Ends a rest: the task runs within one period, and sees what was written before. While there is no rest, this costs one volatile read. */
    public void stir() {
        if (state.get() != State.STIRRED && state.getAndSet(State.STIRRED) == State.RESTING) {
            lane.execute(() -> plan(period));
        }
    }

    private void run() {
        begunNanos = System.nanoTime();
        boolean wasStirred = state.getAndSet(State.AWAKE) == State.STIRRED;
        Duration rest = Duration.ZERO;
        try {
            rest = task.get();
        } finally {
            boolean rests =
                    !wasStirred && rest.compareTo(period) > 0 && state.compareAndSet(State.AWAKE, State.RESTING);
            plan(rests ? rest : period);
        }
    }

    /** Plans the next run for so long after the last one began. */
    private void plan(Duration pause) {
        if (next != null) {
            next.cancel();
        }
        next = lane.after(pause.minusNanos(System.nanoTime() - begunNanos), this::run);
    }
}
