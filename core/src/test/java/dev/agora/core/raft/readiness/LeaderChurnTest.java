package dev.agora.core.raft.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.raft.readiness.Hindrance.Kind;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When changes of the leader keep a node from saying that it takes mail. */
class LeaderChurnTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ReadinessBoard board = new ReadinessBoard(nanos::get);
    private final LeaderChurn churn = new LeaderChurn(board, nanos::get);

    @BeforeEach
    void join() {
        board.clear(Kind.JOINING);
    }

    private void failAWriteIn(long term, Duration later) {
        nanos.addAndGet(later.toNanos());
        churn.setBack();
        churn.look(true, term);
    }

    @Test
    void saysSoWhenWritesFailUnderThreeLeaders() {
        failAWriteIn(4, Duration.ZERO);
        failAWriteIn(5, Duration.ofSeconds(12));
        failAWriteIn(5, Duration.ofSeconds(12));
        assertThat(board.now().isReady()).isTrue();

        failAWriteIn(7, Duration.ofSeconds(12));

        assertThat(board.now().has(Kind.CHANGING_LEADERS)).isTrue();
        assertThat(board.now().isolation()).as("writes are still tried").isEmpty();
    }

    @Test
    void saysSoWithoutWritesUntilALeaderHasStayed() {
        for (long term = 1; term <= 3; term++) {
            board.hinder(Kind.NO_MAJORITY, "no leader yet");
            board.clear(Kind.NO_MAJORITY);
            churn.look(true, term);
        }
        nanos.set(LeaderChurn.CALM.toNanos() - 1);
        churn.look(true, 3);
        assertThat(board.now().has(Kind.CHANGING_LEADERS)).isTrue();

        nanos.incrementAndGet();
        churn.look(true, 3);

        assertThat(board.now().isReady()).isTrue();
    }

    @Test
    void isReadyAtOnceAfterOneOutageWithFailedElections() {
        failAWriteIn(1, Duration.ZERO);
        for (long term = 2; term <= 5; term++) {
            churn.setBack();
            churn.look(false, term);
        }
        failAWriteIn(6, Duration.ZERO);

        assertThat(board.now().isReady()).isTrue();
    }

    @Test
    void ignoresHandOversAndFailuresThatAreFarApart() {
        for (long term = 1; term <= 10; term += 2) {
            failAWriteIn(term, LeaderChurn.CALM);
            churn.look(true, term + 1);

            assertThat(board.now().isReady()).isTrue();
        }
    }
}
