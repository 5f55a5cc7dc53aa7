package dev.agora.core.gossip.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two clusters with one key and the node ids 1 to 3, whose machines are a1 to a3 and b1 to b3. */
class OtherClustersSimTest {
    private static final GossipConfig CONFIG = GossipConfig.lan().withClusters(said -> said.byteAt(0));

    private final SimClock clock = new SimClock();
    private final RandomSource random = RandomSource.seeded(1);
    private final Map<String, GossipEngine> machines = new HashMap<>();
    private final List<PeerChange> changes = new ArrayList<>();
    private final Map<GossipEngine, String> moved = new HashMap<>();
    private long counter;

    @BeforeEach
    void startBoth() {
        for (int id = 1; id <= 3; id++) {
            start("a", id, "a" + id);
            start("b", id, "b" + id);
        }
        run(10);
        stop("a3");
        stop("b3");
    }

    @Test
    void ignoreEachOtherWhenOneGetsAnAddressOfTheOther() {
        start("b", 3, "a3");
        run(60);

        assertThat(sight("a1")).containsExactly("a1", "a2");
        assertThat(sight("b1")).containsExactly("b1", "b2", "b3");
        assertThat(on("a1").twinCluster(clock.nanos())).contains(address("a3"));
        assertThat(on("a3").twinCluster(clock.nanos())).isEmpty();

        start("a", 3, "a4");
        run(60);

        assertWhole("a1", "a2", "a4", "b1", "b2", "a3");
        assertThat(on("a1").twinCluster(clock.nanos())).isEmpty();
    }

    @Test
    void keepTheirNodesWhenOneWithAnIdOfItsOwnLinksThem() {
        start("a", 9, "a9");
        run(10);
        start("b", 3, "a3");
        run(60);
        assertThat(sight("a9")).containsExactly("a1", "a2", "b3", "a9");

        start("a", 3, "a4");
        run(60);
        stop("a9");
        run(60);

        assertWhole("a1", "a2", "a4", "b1", "b2", "a3");
    }

    @Test
    void endNoNodeOfTheOtherByARemoval() {
        start("a", 9, "a9");
        run(10);
        start("b", 3, "a3");
        run(60);

        give("a9", on("a9"), new GossipEvent.Remove(new NodeId(3)));
        run(60);

        assertThat(sight("b1")).contains("b3");
        assertThat(changes).noneMatch(PeerChange.Expelled.class::isInstance);
    }

    @Test
    void findANodeThatHasFormedItsOwnClusterAtItsOldAddress() {
        start("c", 3, "a3");
        run(60);

        assertThat(sight("a1")).containsExactly("a1", "a2", "c3");
    }

    @Test
    void keepTheirNodesWhenOneWithoutAClusterTellsOfTheOther() {
        for (int again = 0; again < 3; again++) { // Each start has a higher epoch.
            stop("b2");
            start("b", 2, "b2");
            run(10);
        }

        start("\0", 9, "b3");
        give("b3", on("b3"), new GossipEvent.SeedsResolved(List.of(address("a1"))));
        for (int second = 0; second < 60; second++) {
            run(1);
            assertThat(sight("a1")).contains("a1", "a2");
        }
        assertThat(changes).noneMatch(PeerChange.DuplicateNodeId.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({"a2, copy", "copy, a2"})
    void endACopyThatAdvertisesTheAddressOfItsOriginal(String first, String second) {
        stop("a2");
        start("a", 2, first, "a2");
        run(90);

        start("a", 2, second, "a2");
        run(60);

        assertThat(changes)
                .contains(new PeerChange.DuplicateNodeId(on("a2").self().start().boot(), address("a2"), false))
                .doesNotContain(
                        new PeerChange.DuplicateNodeId(on("copy").self().start().boot(), address("a2"), false));
        assertThat(on("a1").facts()).contains(on("a2").self());
    }

    @Test
    void endAnOriginalWhoseAddressHasGoneToItsCopy() {
        GossipEngine original = on("a2");

        start("a", 2, "a2");
        machines.put("old", original);
        moved.put(original, "old");
        run(60);

        assertThat(changes)
                .contains(new PeerChange.DuplicateNodeId(on("a2").self().start().boot(), address("a2"), false));
        assertThat(on("a1").facts()).contains(on("a2").self());
    }

    @Test
    void loseNoNodeToEmptyOnesThatKnowEachOther() {
        for (int round = 0; round < 8; round++) { // Among equals, the random boot ids decide.
            start("\0", 1, "empty1");
            start("\0", 2, "empty2");
            give("empty1", on("empty1"), new GossipEvent.SeedsResolved(List.of(address("empty2"))));
            run(5);

            give("empty1", on("empty1"), new GossipEvent.SeedsResolved(List.of(address("a1"))));
            run(20);
            stop("empty2");
        }

        assertThat(changes.stream()
                        .filter(change -> change instanceof PeerChange.DuplicateNodeId clash && !clash.thisOneStays()))
                .hasSize(8)
                .containsOnly(
                        new PeerChange.DuplicateNodeId(on("a1").self().start().boot(), address("a1"), false));
    }

    private void assertWhole(String... running) {
        for (String machine : running) {
            String cluster = on(machine).self().description().bytes().toStringUtf8();
            assertThat(sight(machine)).as(machine).containsExactly(cluster + 1, cluster + 2, cluster + 3);
        }
        assertThat(changes).noneMatch(PeerChange.DuplicateNodeId.class::isInstance);
    }

    /** Cluster and id of each node that a machine sees alive. */
    private List<String> sight(String machine) {
        return on(machine).facts().stream()
                .filter(fact -> fact.status() == MemberState.ALIVE)
                .map(fact -> fact.description().bytes().toStringUtf8() + fact.id())
                .toList();
    }

    private GossipEngine on(String machine) {
        return Objects.requireNonNull(machines.get(machine));
    }

    private static HostPort address(String machine) {
        return new HostPort(machine, SimNetwork.PORT);
    }

    private void run(int seconds) {
        clock.advance(Duration.ofSeconds(seconds).toNanos());
    }

    private void start(String cluster, int id, String machine) {
        start(cluster, id, machine, machine);
    }

    private void start(String cluster, int id, String machine, String advertised) {
        PeerStart start = new PeerStart(new NodeId(id), random.bootId(), 0);
        GossipEngine engine = new GossipEngine(
                CONFIG, start, address(advertised), ByteString.copyFromUtf8(cluster), random, clock.nanos());
        machines.put(machine, engine);
        clock.after(1, () -> tick(machine, engine));
    }

    private void stop(String machine) {
        give(machine, on(machine), new GossipEvent.Stop());
        machines.remove(machine);
        run(1);
    }

    private void tick(String machine, GossipEngine engine) {
        give(moved.getOrDefault(engine, machine), engine, new GossipEvent.Tick());
        clock.after(CONFIG.tick().toNanos(), () -> tick(machine, engine));
    }

    private void give(String machine, GossipEngine engine, GossipEvent event) {
        Effects effects = engine.step(event, clock.nanos());
        changes.addAll(effects.changes());
        PeerFact self = engine.self();
        for (Effects.Send send : effects.sends()) {
            var came = new GossipEvent.Received(
                    address(machine), self.id(), self.start().boot(), ++counter, send.packet());
            clock.after(1_000_000, () -> arrive(send.to().host(), came));
        }
        if (effects.resolveSeeds()) {
            HostPort seed = address(self.description().bytes().toStringUtf8() + 1);
            give(machine, engine, new GossipEvent.SeedsResolved(List.of(seed)));
        }
    }

    private void arrive(String machine, GossipEvent event) {
        if (machines.containsKey(machine)) {
            give(machine, on(machine), event);
        }
    }
}
