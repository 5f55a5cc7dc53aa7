package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.log.LogStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lone node gets a second voter or loses it, and something comes between the begin of that change and its end. */
class GroupChangeIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));
    private static final NodeId SECOND = new NodeId(2);

    /** Long enough that a busy machine causes no election. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(3);

    /** Ratis passes this point before a follower takes a request to append. */
    private static final String APPEND = "RaftServerImpl.appendEntries";

    private final AtomicBoolean isLost = new AtomicBoolean();
    private TestCluster cluster;
    private RaftNode first;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        cluster = new TestCluster(home, 1000, 3, ELECTION_TIMEOUT);
        first = cluster.start(1, "n1", List.of()).node();
        cluster.commit("one");
    }

    @AfterEach
    void stop() throws IOException {
        CodeInjectionForTesting.remove(APPEND);
        cluster.close();
    }

    private void lose(Predicate<LogEntryProto> entries) {
        isLost.set(false);
        CodeInjectionForTesting.put(APPEND, (_, _, arguments) -> {
            if (((AppendEntriesRequestProto) arguments[1])
                    .getEntriesList().stream().anyMatch(entries)) {
                isLost.set(true);
                throw new IllegalStateException("the line is cut");
            }
            return true;
        });
    }

    /** The entry that names the voters before and after a change; it needs a majority of both (Raft §6). */
    static boolean isJoint(LogEntryProto entry) {
        return entry.getConfigurationEntry().getOldPeersCount() > 0;
    }

    @Test
    void callsNoNodeRemovedWhileItIsStillCountedOn() throws IOException {
        // Goal: a node that is called removed stops, so the group must not count on it, now or later.
        // Method: node 2 gets no entries while it joins, then has files that node 1 lacks, then misses its own removal.
        lose(_ -> true);
        RaftNode second = cluster.start(2, "n2", SEEDS).node();
        await().atMost(LONG).untilTrue(isLost);
        assertThatThrownBy(() -> first.remove(SECOND, SHORT)).hasMessageContaining("node 2 was not removed");

        lose(_ -> false);
        await().atMost(LONG).until(() -> second.readiness().now().isReady());
        first.prepareRemoval(_ -> Optional.of("still fetches 7 large messages"));
        await().atMost(LONG)
                .untilAsserted(() -> assertThatThrownBy(() -> second.leave(SHORT))
                        .hasMessageContaining("still fetches 7 large messages"));

        first.prepareRemoval(_ -> Optional.empty());
        lose(GroupChangeIT::isJoint);
        await().atMost(LONG).until(() -> {
            boolean isUnderWay = isLost.get();
            assertThatThrownBy(() -> second.leave(SHORT)).hasMessageContaining("node 2 was not removed");
            return isUnderWay;
        });
    }

    @Test
    void refusesADirectoryThatWasRemovedBeforeItJoined() throws Exception {
        cluster.preparation = new CompletableFuture<>();
        RaftNode second = cluster.start(2, "n2", SEEDS).node();

        first.remove(SECOND, LONG);
        cluster.preparation.complete(null);

        await().atMost(LONG)
                .untilAsserted(
                        () -> assertThat(second.readiness().now().isolation().orElse(""))
                                .contains("was removed from the cluster"));
    }

    /** As when the answer to its first {@code leave} was lost. */
    @Test
    void letsANodeLeaveThatIsOutOfTheGroupAndKnowsNoLeader() throws Exception {
        cluster.preparation = new CompletableFuture<>();
        RaftNode second = cluster.start(2, "n2", SEEDS).node();
        first.remove(SECOND, LONG);
        assertThat(second.status().leader()).isEmpty();

        assertThatCode(() -> second.leave(LONG)).doesNotThrowAnyException();
    }

    @Test
    void tellsAListenerThatItWasRemovedWhileItWasDown() throws Exception {
        startAndStopAListener();
        first.remove(SECOND, LONG);

        assertThat(cluster.start(2, "n2", SEEDS).node().removal())
                .succeedsWithin(LONG)
                .isEqualTo(new NodeId(1));
    }

    @Test
    void keepsAReplicaThatBecomesAFrontEndUntilItsFilesAreFetched() throws IOException {
        startAndStopAListener();
        AtomicInteger asked = new AtomicInteger();
        first.prepareRemoval(_ -> Optional.of("still fetches, for the " + asked.incrementAndGet() + "th time"));
        cluster.kind = ReplicaKind.NONE;
        RaftNode second = cluster.start(2, "n2", SEEDS).node();

        await().atMost(LONG)
                .until(() -> asked.get() > 3 && second.formerPart().orElse("").contains("still counted"));
        assertThat(first.status().replicas()).contains(SECOND);

        first.prepareRemoval(_ -> Optional.empty());
        await().atMost(LONG).until(() -> !first.status().replicas().contains(SECOND));
        await().atMost(LONG).until(() -> second.formerPart().isEmpty());
    }

    @Test
    void letsNoVoterGoWhileOneThatStaysLacksLargeMessages() throws Exception {
        cluster.start(2, "n2", SEEDS);
        cluster.start(3, "n3", SEEDS);
        RecoveryIT.awaitVoters(cluster, 3);
        NodeId third = new NodeId(3);
        cluster.say(SECOND, said -> said.withFetching(true));

        await().atMost(LONG)
                .untilAsserted(() -> assertThatThrownBy(() -> first.remove(third, Duration.ofSeconds(1)))
                        .hasMessageContaining("voters [2] stay, and still lack"));

        cluster.say(SECOND, said -> said.withFetching(false));
        first.remove(third, LONG);
        assertThat(first.status().voters()).doesNotContain(third);
    }

    @Test
    void takesNoVoterThatIsBehindForOneThatHasAllLargeMessages() throws Exception {
        cluster.start(2, "n2", SEEDS);
        cluster.start(3, "n3", SEEDS);
        RecoveryIT.awaitVoters(cluster, 3);

        cluster.say(SECOND, said -> said.withBehind(true));

        await().atMost(LONG)
                .untilAsserted(() -> assertThatThrownBy(() -> first.remove(new NodeId(3), Duration.ofSeconds(1)))
                        .hasMessageContaining("voters [2] stay"));
    }

    @Test
    void removesAStoppedVoterThoughOneThatStaysLacksLargeMessages() throws Exception {
        cluster.start(2, "n2", SEEDS);
        cluster.start(3, "n3", SEEDS);
        RecoveryIT.awaitVoters(cluster, 3);
        cluster.say(SECOND, said -> said.withFetching(true));
        cluster.stop(3);

        first.remove(new NodeId(3), LONG);

        assertThat(first.status().voters()).hasSize(2);
    }

    @Test
    void tellsAFrontEndThatARecoveryHasLeftItsLogBehind() throws IOException {
        cluster.start(2, "n2", SEEDS);
        RecoveryIT.awaitVoters(cluster, 2);
        cluster.commit("two");
        cluster.stop(2);
        RecoveryIT.choose(cluster, 1);
        cluster.kind = ReplicaKind.NONE;

        RaftNode second = cluster.start(2, "n2", SEEDS).node();

        await().atMost(LONG).until(() -> second.formerPart().orElse("").contains("from before a recovery"));
    }

    /** Node 2 cannot go while node 3 is no replica, but node 3 can. */
    @Test
    void takesOutTwoVotersWhoseSettingsChangedTogether() throws IOException {
        cluster.start(2, "n2", SEEDS);
        cluster.start(3, "n3", SEEDS);
        RecoveryIT.awaitVoters(cluster, 3);
        cluster.stop(3);
        cluster.kind = ReplicaKind.NONE;
        first.prepareRemoval(_ -> Optional.of("still fetches"));
        cluster.start(3, "n3", SEEDS);
        cluster.stop(2);
        cluster.kind = ReplicaKind.READ_ONLY;
        RaftNode second = cluster.start(2, "n2", SEEDS).node();
        await().atMost(LONG).until(() -> second.formerPart().isPresent());

        first.prepareRemoval(_ -> Optional.empty());

        await().atMost(LONG).until(() -> first.status().voters().equals(List.of(new NodeId(1))));
        await().atMost(LONG).until(() -> second.formerPart().isEmpty());
    }

    /** As for a follower that refuses each request of its leader, and so hears of no commit. */
    @Test
    void noticesFromGossipAloneThatItsLeaderIsAhead() throws IOException {
        cluster.kind = ReplicaKind.READ_ONLY;
        RaftNode second = cluster.start(2, "n2", SEEDS).node();

        await().atMost(LONG).untilAsserted(() -> {
            cluster.say(new NodeId(1), said -> said.withAppliedIndex(1_000));
            assertThat(second.lag().orElse("")).contains("behind the others");
        });
    }

    @Test
    void doesNotSayThatNothingChangedOnceARemovalIsNoted() {
        NodeId alone = new NodeId(1);
        assertThatThrownBy(() -> first.remove(alone, LONG)).hasMessageContaining("nothing was changed");

        cluster.removals.add(RecoveryIT.directory(cluster, 1).identity().data());

        assertThatThrownBy(() -> first.remove(alone, Duration.ofSeconds(1)))
                .hasMessageContaining("its removal has begun");
    }

    @Test
    void resignsWithoutAMajorityOfTheFormerVoters() throws IOException {
        cluster.start(2, "n2", SEEDS);
        RecoveryIT.awaitVoters(cluster, 2);
        cluster.commit("two");
        lose(GroupChangeIT::isJoint);
        await().atMost(LONG).until(() -> {
            assertThatThrownBy(() -> first.remove(SECOND, SHORT)).hasMessageContaining("node 2 was not removed");
            return isLost.get();
        });

        cluster.stop(2);

        await().atMost(LONG).until(() -> {
            var _ = first.log().submit(new byte[] {'x'}); // An idle leader of Ratis resigns by itself.
            return first.status().role() != LogStatus.Role.LEADER;
        });
    }

    private void startAndStopAListener() throws IOException {
        cluster.kind = ReplicaKind.READ_ONLY;
        RaftNode second = cluster.start(2, "n2", SEEDS).node();
        await().atMost(LONG).until(() -> second.readiness().now().isReady() && second.isInGroup());
        cluster.stop(2);
    }
}
