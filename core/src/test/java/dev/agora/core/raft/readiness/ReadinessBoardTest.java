package dev.agora.core.raft.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.raft.readiness.Hindrance.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What keeps a node from taking mail, and since when. */
class ReadinessBoardTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ReadinessBoard board = new ReadinessBoard(nanos::get);

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void beginsNotReadyAndIsReadyOnceJoined() {
        assertThat(board.now().isReady()).isFalse();
        assertThat(board.now().isolation()).isPresent();

        board.clear(Kind.JOINING);
        pass(Duration.ofSeconds(3));

        assertThat(board.now()).isEqualTo(new Readiness(Duration.ofSeconds(3), List.of()));
    }

    @Test
    void keepsTheAgeOfACauseWhoseReasonChanges() {
        board.clear(Kind.JOINING);
        board.hinder(Kind.NO_MAJORITY, "no leader yet");
        pass(Duration.ofSeconds(5));

        board.hinder(Kind.NO_MAJORITY, "2 and 3 are missing");

        assertThat(board.now().hindrances())
                .containsExactly(new Hindrance(Kind.NO_MAJORITY, "2 and 3 are missing", Duration.ofSeconds(5)));
        assertThat(board.now().isolation()).contains("2 and 3 are missing");
    }

    @Test
    void namesFilesToTheOperatorAndNotToClients() {
        board.hinder(Kind.JOINING, "files in /data/raft cannot be used");

        assertThat(board.now().isolation().orElseThrow()).contains("/data/raft");
        assertThat(board.now().isolationForClients().orElseThrow())
                .contains("agora cluster explain")
                .doesNotContain("/data");
    }

    @Test
    void tellsListenersOnlyWhenMailBeginsOrCeasesToBeTaken() {
        List<Boolean> told = new ArrayList<>();

        board.listen(now -> told.add(now.isReady()));
        board.hinder(Kind.JOINING, "waits for node 2");
        board.clear(Kind.JOINING);
        board.hinder(Kind.NO_MAJORITY, "no leader");
        board.hinder(Kind.NO_MAJORITY, "no leader yet");
        board.clear(Kind.NO_MAJORITY);

        assertThat(told).containsExactly(false, true, false, true);
    }
}
