package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.HostPort;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Somebody removes or replaces files of the log while real nodes of one process use them. */
class ReplacedLogIT {
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));
    private static final Duration LONG = Duration.ofMinutes(2);

    /** Ten heartbeats; a log that has only failed is opened again after two. */
    private static final Duration A_WHILE = Duration.ofSeconds(1);

    private TestCluster cluster;
    private Path bin;

    /** What cleaners and restores do to a file. */
    enum Harm {
        REMOVED,
        EMPTIED,
        OVERWRITTEN_BY_AN_OLDER_COPY,
        REPLACED_BY_AN_OLDER_COPY,
        REPLACED_BY_AN_EQUAL_COPY,
        REMOVED_WITH_ITS_GROUP,
        JOINED_BY_ANOTHER_LOG
    }

    @BeforeEach
    void prepare(@TempDir Path folder) {
        cluster = new TestCluster(folder, 1000);
        bin = folder.resolve("bin");
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void acknowledgesNothingUntilTheNodeIsRestarted(Harm harm) throws IOException {
        TestCluster.Running node = cluster.start(1, "n1", List.of());
        cluster.commit("one");
        byte[] older = Files.readAllBytes(openSegment(node));
        cluster.commit("two");

        strike(harm, openSegment(node), older);

        assertThat(submit(node, "lost")).isNotInstanceOf(CommitOutcome.Committed.class);
        await().atMost(LONG).during(A_WHILE).untilAsserted(() -> {
            assertThat(node.node().logFailure()).get().asString().contains("removed or replaced", "restart");
            assertThat(node.node().readiness().now().isReady()).isFalse();
            assertThat(node.node().restart()).isNotDone();
        });
    }

    @Test
    void goesOnFromItsStoreAfterARestart() throws IOException {
        TestCluster.Running node = cluster.start(1, "n1", List.of());
        cluster.commit("one");
        Files.delete(openSegment(node));
        var _ = submit(node, "lost");

        cluster.stop(1);
        cluster.start(1, "n1", List.of());

        cluster.commit("two");
        cluster.awaitEntries("one", "two");
    }

    /** The mark is a heartbeat behind the log, so only the store may know that there was more. */
    @Test
    void doesSoAlsoWhenTheMarkNamesNoneOfTheLostEntries() throws IOException {
        TestCluster.Running node = cluster.start(1, "n1", List.of());
        cluster.commit("one");
        cluster.stop(1);
        LogMark.open(node.directory().path(), node.directory().identity().data())
                .lower(-1);
        Files.delete(openSegment(node));

        cluster.start(1, "n1", List.of());

        cluster.commit("two");
        cluster.awaitEntries("one", "two");
    }

    @Test
    void keepsALogWhoseAppliedEntryIsDamagedBehindTheMark() throws IOException {
        TestCluster.Running node = cluster.start(1, "n1", List.of());
        cluster.commit("the first", "two");
        cluster.stop(1);
        LogMark.open(node.directory().path(), node.directory().identity().data())
                .lower(-1);
        String segment = Files.readString(openSegment(node), StandardCharsets.ISO_8859_1);
        Files.writeString(openSegment(node), segment.replace("the first", "the burst"), StandardCharsets.ISO_8859_1);

        cluster.start(1, "n1", List.of());

        cluster.commit("three");
        cluster.awaitEntries("the first", "two", "three");
        assertThat(DurableFiles.entries(node.directory().path(), "damaged-*")).hasSize(1);
    }

    /** As after {@code rm -rf data.path/*}, when a copy has just made the first folders. */
    @Test
    void startsNothingInADirectoryThatIsBeingRefilled() throws IOException {
        TestCluster.Running node = cluster.start(1, "n1", List.of());
        cluster.commit("one");
        Path raft = node.directory().path().resolve(DataDirectory.RAFT);
        remove(raft);
        node.applier().isDisplaced = true;
        assertThat(submit(node, "lost")).isNotInstanceOf(CommitOutcome.Committed.class);

        Files.createDirectory(raft);

        await().atMost(LONG).during(A_WHILE).untilAsserted(() -> {
            assertThat(node.node().readiness().now().isolation().orElse("")).contains("store was removed or replaced");
            assertThat(node.node().restart()).isNotDone();
        });
    }

    @Test
    void countsNoCopyOfAFollowerWhoseLogIsGone() throws IOException {
        List<TestCluster.Running> nodes = startPair();
        cluster.commit("one");
        TestCluster.Running leader = cluster.awaitLeader();
        TestCluster.Running follower = nodes.get(1 - nodes.indexOf(leader));

        Files.delete(openSegment(follower));

        assertThat(submit(leader, "on one disk")).isNotInstanceOf(CommitOutcome.Committed.class);
    }

    /** A new term closes the segment before anything more is written to it. */
    @ParameterizedTest
    @EnumSource(names = {"EMPTIED", "OVERWRITTEN_BY_AN_OLDER_COPY", "REPLACED_BY_AN_OLDER_COPY"})
    void noticesItAlsoWhenANewTermComesFirst(Harm harm) throws IOException {
        List<TestCluster.Running> nodes = startPair();
        cluster.commit("one");
        Pair pair = await().atMost(LONG)
                .ignoreExceptions()
                .until(() -> commitInOneTerm(nodes), Optional::isPresent)
                .orElseThrow();
        TestCluster.Running leader = pair.leader;
        TestCluster.Running follower = pair.follower;

        strike(harm, openSegment(follower), pair.older);
        cluster.stop(leader.id().value());
        cluster.start(leader.id().value(), "n" + leader.id(), SEEDS);

        await().atMost(LONG)
                .untilAsserted(() ->
                        assertThat(follower.node().logFailure().orElse("")).contains("removed or replaced"));
    }

    @Test
    void namesALogThatCannotBeShortenedUntilItCan() throws IOException {
        TestCluster.Running node = cluster.start(1, "n1", List.of());
        cluster.commit("one");
        Path snapshots = group(node).resolve("sm");
        Files.delete(snapshots);
        Files.createFile(snapshots);

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(node.node().growingLog().orElse(""))
                        .contains("is not shortened", snapshots.toString()));

        Files.delete(snapshots);
        Files.createDirectory(snapshots);
        await().atMost(LONG).until(() -> node.node().growingLog().isEmpty());
    }

    /** Who is who, and the follower's open segment before the last entries. */
    private record Pair(TestCluster.Running leader, TestCluster.Running follower, byte[] older) {}

    /** Empty when an election came between, as on a busy machine: that ends the segment, and may swap the roles. */
    private Optional<Pair> commitInOneTerm(List<TestCluster.Running> nodes) throws IOException {
        TestCluster.Running leader = cluster.awaitLeader();
        TestCluster.Running follower = nodes.get(1 - nodes.indexOf(leader));
        long term = leader.node().status().term();
        cluster.commit("two");
        byte[] older = Files.readAllBytes(openSegment(follower));
        cluster.commit("three", "four");
        boolean isSame =
                cluster.awaitLeader().equals(leader) && leader.node().status().term() == term;
        return isSame ? Optional.of(new Pair(leader, follower, older)) : Optional.empty();
    }

    private List<TestCluster.Running> startPair() throws IOException {
        List<TestCluster.Running> nodes = List.of(cluster.start(1, "n1", SEEDS), cluster.start(2, "n2", SEEDS));
        await().atMost(LONG)
                .until(() -> cluster.awaitLeader().node().status().voters().size() == 2);
        return nodes;
    }

    private void strike(Harm harm, Path segment, byte[] older) throws IOException {
        switch (harm) {
            case REMOVED -> Files.delete(segment);
            case EMPTIED -> Files.write(segment, new byte[0]);
            case OVERWRITTEN_BY_AN_OLDER_COPY -> Files.write(segment, older);
            case REPLACED_BY_AN_OLDER_COPY -> replace(segment, older);
            case REPLACED_BY_AN_EQUAL_COPY -> replace(segment, Files.readAllBytes(segment));
            case REMOVED_WITH_ITS_GROUP -> remove(segment.resolve("../..").normalize());
            case JOINED_BY_ANOTHER_LOG ->
                Files.createDirectory(
                        segment.resolve("../../../" + new UUID(1, 2)).normalize());
        }
    }

    /** In one step, for the node writes some files again while a tree is deleted. */
    private void remove(Path tree) throws IOException {
        DurableFiles.deleteTree(Files.move(tree, bin));
    }

    private static void replace(Path file, byte[] content) throws IOException {
        Files.move(Files.write(file.resolveSibling("copy"), content), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static CommitOutcome<byte[]> submit(TestCluster.Running node, String entry) {
        return node.node()
                .log()
                .submit(entry.getBytes(StandardCharsets.UTF_8))
                .toCompletableFuture()
                .join();
    }

    private static Path openSegment(TestCluster.Running node) throws IOException {
        return DurableFiles.entries(group(node).resolve("current"), "log_inprogress_*")
                .getFirst();
    }

    private static Path group(TestCluster.Running node) {
        return node.directory().group(node.directory().identity().replica().orElseThrow());
    }
}
