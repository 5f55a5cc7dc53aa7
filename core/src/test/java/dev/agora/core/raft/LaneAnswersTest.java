package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.runtime.Lane;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Orders of other nodes for a lane that waits for its disk. */
class LaneAnswersTest {
    @Test
    void dropsAnOrderWhoseCallerWasToldThatItFailed() {
        try (Lane lane = new Lane("held")) {
            LaneAnswers answers = new LaneAnswers(lane);
            AtomicInteger obeyed = new AtomicInteger();
            CompletableFuture<Void> disk = new CompletableFuture<>();
            lane.execute(disk::join);

            assertThatThrownBy(() -> answers.of(Duration.ofMillis(10), obeyed::incrementAndGet))
                    .hasMessageContaining("busy");
            disk.complete(null);

            int orders = answers.of(Duration.ofMinutes(1), obeyed::get);
            assertThat(orders).isZero();
        }
    }
}
