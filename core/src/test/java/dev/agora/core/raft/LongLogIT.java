package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes whose logs take long to read or to apply, while they start, stop or are recovered (ADR 108). */
class LongLogIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    /** Ratis passes this point last when it opens a log. */
    private static final String OPENED = "RaftServerImpl.startComplete";

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private TestCluster cluster;
    private int follower;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        cluster = new TestCluster(home, 100_000, 3, Duration.ofSeconds(2));
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        RecoveryIT.awaitVoters(cluster, 3);
        cluster.commit("one");
        cluster.awaitEntries("one");
        follower = cluster.awaitLeader().id().value() % 3 + 1;
    }

    @AfterEach
    void stop() throws IOException {
        CodeInjectionForTesting.remove(OPENED);
        released.complete(null);
        cluster.close();
    }

    @Test
    void replaysNothingThatItHasApplied() throws IOException {
        AtomicInteger passed = new AtomicInteger();
        cluster.stop(follower);
        cluster.onEntry = passed::incrementAndGet;
        ListApplier applier = start(follower).applier();
        long before = applier.lastApplied().index();

        cluster.commit("two");
        cluster.awaitEntries("one", "two");
        cluster.stop(follower);

        assertThat(passed).hasValue((int) (applier.lastApplied().index() - before));
    }

    @Test
    void leavesItsBacklogToTheNextStart() throws IOException {
        String[] entries = IntStream.range(0, 100)
                .mapToObj(number -> number == 0 ? "one" : "entry " + number)
                .toArray(String[]::new);
        cluster.stop(follower);
        cluster.commit(entries);
        AtomicReference<@Nullable Thread> applying = new AtomicReference<>();
        cluster.onEntry = () -> {
            applying.set(Thread.currentThread());
            released.copy().completeOnTimeout(null, 300, TimeUnit.MILLISECONDS).join();
        };
        ListApplier slow = start(follower).applier();
        await().atMost(LONG).until(() -> slow.entries().size() > 5);

        cluster.stop(follower);

        assertThat(Objects.requireNonNull(applying.get()).isAlive()).isFalse();
        assertThat(slow.entries()).hasSizeLessThan(entries.length);
        released.complete(null);
        start(follower);
        cluster.awaitEntries(entries);
    }

    @Test
    void answersAndCountsAsNoSpareWhileItOpens() throws IOException {
        for (int id = 1; id <= 3; id++) {
            cluster.stop(id);
        }
        CodeInjectionForTesting.put(OPENED, (_, _, _) -> {
            released.join();
            return true;
        });
        start(1);
        RecoveryIT.awaitWords(cluster, 1, "waits for nodes");

        start(2);

        for (int id : List.of(1, 2)) {
            RecoveryIT.awaitWords(cluster, id, "reads its log");
            await().atMost(LONG).until(() -> cluster.said(new NodeId(id)).isBehind());
        }
        released.complete(null);
        cluster.commit("two");
    }

    @Test
    void recoversFromNoNodeWhileAnotherOneRunsAndIsSilent() throws Exception {
        cluster.stop(3);
        cluster.stop(1);
        Objects.requireNonNull(cluster.running().get(new NodeId(2))).node().close(); // Gossip still calls it alive.
        Recovery recovery = start(1).node().recovery();

        assertThatThrownBy(() -> recovery.choose(new NodeId(1))).hasMessageContaining("no answer from node 2");

        cluster.stop(2);
        recovery.choose(new NodeId(1));
        cluster.commit("two");
    }

    private TestCluster.Running start(int id) throws IOException {
        return cluster.start(id, "n" + id, SEEDS);
    }
}
