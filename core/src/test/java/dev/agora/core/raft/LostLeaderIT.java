package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.recovery.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that stands for no election must not name a leader that has gone: voters that start would wait for that leader. */
class LostLeaderIT {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    /** Ratis passes this point when a follower has taken a request to append and has not answered yet. */
    private static final String APPENDED = "RaftServerImpl.appendEntries.logComplete";

    private final CompletableFuture<Void> answer = new CompletableFuture<>();
    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        cluster = new TestCluster(home, 1000, 1);
        cluster.start(1, "n1", List.of());
    }

    @AfterEach
    void stop() throws IOException {
        CodeInjectionForTesting.remove(APPENDED);
        answer.complete(null);
        cluster.close();
    }

    @Test
    void forgetsASilentLeaderAsAListener() throws IOException {
        RaftNode listener = cluster.start(2, "n2", SEEDS).node();
        await().atMost(LONG)
                .until(
                        listener::status,
                        now -> now.role() == LogStatus.Role.LISTENER
                                && now.leader().isPresent());

        cluster.stop(1);

        awaitLeaderless(listener);
    }

    @Test
    void namesNoLeaderThatStoppedWhileTheNodeJoined() throws IOException {
        CompletableFuture<Void> appended = new CompletableFuture<>();
        CodeInjectionForTesting.put(APPENDED, (_, _, _) -> {
            appended.complete(null);
            answer.join();
            return true;
        });
        RaftNode joiner = cluster.start(2, "n2", SEEDS).node();
        assertThat(appended).succeedsWithin(LONG);

        cluster.stop(1);
        answer.complete(null);

        awaitLeaderless(joiner);
    }

    private static void awaitLeaderless(RaftNode node) {
        await().atMost(LONG).untilAsserted(() -> {
            assertThat(node.status().leader()).isEmpty();
            assertThat(node.recovery().standings().getFirst().stage()).isEqualTo(Standing.Stage.LEADERLESS);
        });
    }
}
