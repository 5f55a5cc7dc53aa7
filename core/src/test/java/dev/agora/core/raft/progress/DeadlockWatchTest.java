package dev.agora.core.raft.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A lock that stays taken ends the node, unless something else explains it. */
class DeadlockWatchTest {
    private final Object lock = new Object();
    private final List<String> ends = new ArrayList<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private boolean diskWorks = true;
    private final DeadlockWatch watch = new DeadlockWatch(() -> Optional.of(lock), () -> diskWorks, ends::add);

    @AfterEach
    void close() {
        release.complete(null);
        watch.close();
    }

    @Test
    void endsTheNodeWhenTheHolderWaitsForGood() {
        holdAndWait();

        look(DeadlockWatch.PATIENCE_LOOKS);
        assertThat(ends).isEmpty();
        look(1);

        assertThat(ends).singleElement().asString().contains("deadlocked");
    }

    @Test
    void sparesAHolderThatWorks() {
        synchronized (lock) {
            look(2 * DeadlockWatch.PATIENCE_LOOKS);
        }

        assertThat(ends).isEmpty();
    }

    @Test
    void countsAnewOnceTheDiskWorksAgain() {
        holdAndWait();
        look(DeadlockWatch.PATIENCE_LOOKS);

        diskWorks = false;
        look(1);
        diskWorks = true;
        look(DeadlockWatch.PATIENCE_LOOKS - 1);

        assertThat(ends).isEmpty();
    }

    private void holdAndWait() {
        Thread holder = Thread.ofPlatform().start(() -> {
            synchronized (lock) {
                release.join();
            }
        });
        await().atMost(Duration.ofMinutes(1)).until(() -> holder.getState() == Thread.State.WAITING);
    }

    private void look(int times) {
        for (int done = 0; done < times; done++) {
            watch.look();
        }
    }
}
