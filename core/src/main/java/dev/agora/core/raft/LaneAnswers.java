package dev.agora.core.raft;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Answers other nodes' calls on the lane that owns the state they ask for. Called by handlers of node RPC, which may wait. */
record LaneAnswers(Lane lane) {
    private static final Duration USUAL_LIMIT = Duration.ofSeconds(5);

    /** Runs {@code decide} on the lane and returns what it says. @throws IllegalStateException when the lane is busy or the node stops */
    <T> T of(Supplier<T> decide) {
        return of(USUAL_LIMIT, decide);
    }

    /** The same for work that may take up to {@code limit}. Work that has not begun by then is dropped, for its caller was told that it failed. */
    <T> T of(Duration limit, Supplier<T> decide) {
        CompletableFuture<T> decided = new CompletableFuture<>();
        long deadline = Ticker.system().nanos() + limit.toNanos();
        lane.execute(() -> {
            if (Ticker.system().nanos() - deadline > 0) {
                return;
            }
            try {
                decided.complete(decide.get());
            } catch (RuntimeException failure) {
                decided.completeExceptionally(failure);
            }
        });
        try {
            return decided.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failure) {
            throw new IllegalStateException(Causes.root(failure).getMessage(), failure);
        } catch (TimeoutException failure) {
            throw new IllegalStateException(
                    "the group is busy: the node reads a long log, or waits for its disk", failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the call was given up, or the node stops", interrupted);
        }
    }
}
