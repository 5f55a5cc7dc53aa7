package dev.agora.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A signal that comes before the wait. */
class KeptSignalTest {
    @Test
    void endsTheNextWaitAndNoFurtherOne() throws InterruptedException {
        KeptSignal signal = new KeptSignal("test");

        signal.signal();
        signal.signal();

        assertThat(signal.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }
}
