package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower that has gone costs its leader neither a processor nor the link. The leader is the only voter. */
class LostFollowerIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    /** They are at least a quarter of an election timeout apart, so the follower counts as silent after so many. */
    private static final int HEARTBEATS = 10;

    /** What the leader has sent since the follower stopped. */
    private final List<Sent> sent = new CopyOnWriteArrayList<>();

    private TestCluster cluster;

    /** One append, and the processor time that its thread had taken by then. */
    private record Sent(int entries, long processorNanos) {}

    @BeforeEach
    void loseTheFollower(@TempDir Path home) throws IOException {
        cluster = new TestCluster(home, 1000, 1, Duration.ofSeconds(2));
        RaftNode leader = cluster.start(1, "n1", List.of()).node();
        cluster.start(2, "n2", SEEDS);
        await().atMost(LONG).until(() -> leader.status().listeners().size() == 1);
        cluster.commit("a");
        cluster.awaitEntries("a");
        cluster.stop(2);
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (_, _, arguments) -> {
            if (arguments[0] instanceof AppendEntriesRequestProto append) {
                long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                sent.add(new Sent(append.getEntriesCount(), nanos));
            }
            return true;
        });
        await().atMost(LONG)
                .until(() -> sent.stream().filter(one -> one.entries == 0).count() >= HEARTBEATS);
    }

    @AfterEach
    void stop() throws IOException {
        CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
        cluster.close();
    }

    @Test
    void restsBetweenHeartbeats() {
        // A sender that spins takes seconds, and one that rests some milliseconds.
        assertThat(Duration.ofNanos(sent.getLast().processorNanos - sent.getFirst().processorNanos))
                .isLessThan(Duration.ofMillis(500));
    }

    @Test
    void sendsNoEntriesUntilTheFollowerAnswers() throws IOException {
        sent.clear();

        cluster.commit("b");
        int before = sent.size();
        await().atMost(LONG).until(() -> sent.size() >= before + 2);

        assertThat(sent).allMatch(one -> one.entries == 0);
        cluster.start(2, "n2", SEEDS);
        cluster.awaitEntries("a", "b");
    }
}
