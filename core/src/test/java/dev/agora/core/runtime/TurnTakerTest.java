package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When a thread asks for a turn. */
class TurnTakerTest {
    private final AtomicLong now = new AtomicLong();

    /** Each call of the queue looks at its clock. */
    private final AtomicInteger looks = new AtomicInteger();

    private final TurnTaker taker = new TurnTaker(new TurnQueue(1, looks::incrementAndGet), now::get);

    @Test
    void countsALongFirstStep() {
        assertThat(asksAfter(TurnTaker.GRACE.plusNanos(1))).isTrue();
    }

    /** Seen beside 64 JMAP clients: each loop of a request was too short for a turn. */
    @Test
    void addsUpShortSteps() {
        assertThat(asksAfter(Duration.ofNanos(100_000))).isFalse();
        assertThat(asksAfter(Duration.ofNanos(100_000))).isFalse();
        assertThat(asksAfter(Duration.ofNanos(100_000))).isTrue();
    }

    @Test
    void usesUpATurnBeforeItAsksForTheNext() {
        assertThat(asksAfter(Duration.ofMillis(1))).isTrue();

        assertThat(asksAfter(TurnQueue.TURN)).isFalse();
        assertThat(asksAfter(Duration.ofNanos(1))).isTrue();
    }

    @Test
    void tellsTheQueueOfItsEndOnlyAfterATurn() {
        assertThat(callsQueue(taker::leave)).isFalse();
        assertThat(asksAfter(Duration.ofMillis(1))).isTrue();

        assertThat(callsQueue(taker::leave)).isTrue();
    }

    private boolean asksAfter(Duration step) {
        now.addAndGet(step.toNanos());
        return callsQueue(taker::next);
    }

    private boolean callsQueue(Runnable call) {
        int before = looks.get();
        call.run();
        return looks.get() > before;
    }
}
