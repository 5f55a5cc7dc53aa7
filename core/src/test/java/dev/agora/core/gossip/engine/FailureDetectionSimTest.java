package dev.agora.core.gossip.engine;

import static dev.agora.core.gossip.engine.Scenarios.secondsUntilAllKnow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.gossip.engine.SimNetwork.SimNode;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When the dead are found and that the living are not convicted, at a heartbeat of 1 s. Bounds in seconds are heartbeats; before phi decided,
 * the same runs took 3.1 s (3 nodes), 3.5 s (16) and 4.0 s (64) at the median until the last survivor knew, 2.7 s with evidence of a crash.
 */
class FailureDetectionSimTest {
    private static final long MILLISECOND = 1_000_000;

    @ParameterizedTest
    @CsvSource({"3, 11, 3.0, 3.2", "16, 11, 3.0, 4.0", "64, 3, 4.0, 4.5"})
    void silentDeathIsKnownToTheLastSurvivorInTime(int count, int runs, double median, double longest) {
        List<Double> seconds = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            SimNetwork network = calm(count, 100 + run);
            run(network, 20 + run * 0.137);
            seconds.add(secondsUntilAllKnow(network, 1 + run % count, node -> {}));
        }
        Collections.sort(seconds);

        assertThat(seconds.get(seconds.size() / 2)).isLessThan(median);
        assertThat(seconds.getLast()).isLessThan(longest);
    }

    @Test
    void evidenceOfACrashShortensTheSilence() {
        SimNetwork network = calm(3, 120);
        run(network, 20.4);

        double seconds = secondsUntilAllKnow(
                network, 2, survivor -> network.give(survivor, new GossipEvent.SuspectHint(new NodeId(2))));

        assertThat(seconds).isLessThan(1.9);
    }

    @Test
    void evidenceThatWasWrongConvictsNobody() {
        SimNetwork network = calm(3, 121);
        run(network, 20);

        for (int round = 0; round < 20; round++) {
            network.give(network.node(1), new GossipEvent.SuspectHint(new NodeId(2)));
            run(network, 0.7);
        }

        assertThat(moves(network, moved -> true)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 16, 64})
    void aProcessAtWhosePortNobodyListensIsKnownToBeDeadAtOnce(int count) {
        SimNetwork network = calm(count, 122);
        run(network, 20.4);

        double seconds = secondsUntilAllKnow(
                network, 2, survivor -> network.give(survivor, new GossipEvent.ProcessDied(new NodeId(2))));

        assertThat(seconds).isLessThan(0.25);
    }

    @Test
    void aNodeThatAnswersOutlivesTheClaimThatItsProcessDied() {
        SimNetwork network = calm(3, 123);
        run(network, 20);

        for (int round = 0; round < 20; round++) {
            network.give(network.node(1), new GossipEvent.ProcessDied(new NodeId(2)));
            run(network, 0.7);
        }

        assertThat(moves(network, moved -> moved.fact().status() == MemberState.DOWN))
                .isEmpty();
        assertThat(living(network)).allMatch(node -> node.engine.livePeers() == 2);
    }

    @Test
    void nodesThatStoodStillDoNotDelayTheNextConviction() {
        SimNetwork network = calm(5, 124);
        run(network, 20);
        for (int id = 2; id <= 4; id++) {
            network.node(id).paused = true;
            run(network, 4);
            network.resume(network.node(id));
            run(network, 8);
        }

        assertThat(secondsUntilAllKnow(network, 5, node -> {})).isLessThan(2.9);
    }

    /** Without phi the first three had 1 053, 2 801 and 4 806 convictions of healthy nodes in ten minutes, counted at all 16 nodes. */
    @ParameterizedTest
    @CsvSource({"0.3, 0, 3", "0.3, 400, 100", "0, 1000, 200", "0.01, 1000, 800"})
    void lossyOrSlowNetworkConvictsNobody(double loss, int delayMillis, int jitterMillis) {
        SimNetwork network = calm(16, 130);

        network.loss = loss;
        network.minDelayNanos = delayMillis * MILLISECOND;
        network.maxDelayNanos = jitterMillis * MILLISECOND;
        run(network, 120);

        assertThat(moves(network, moved -> moved.fact().status() == MemberState.DOWN))
                .isEmpty();
        assertThat(living(network)).allMatch(node -> node.engine.livePeers() == 15);
    }

    @Test
    void clusterFormsInASlowNetworkAndConvictsNobody() {
        SimNetwork network = new SimNetwork(140);
        network.loss = 0.3;
        network.minDelayNanos = 400 * MILLISECOND;
        network.maxDelayNanos = 100 * MILLISECOND;
        network.fill(5);

        run(network, 60);

        assertThat(living(network)).allMatch(node -> node.engine.livePeers() == 4);
        assertThat(moves(network, moved -> moved.fact().status() == MemberState.DOWN))
                .isEmpty();
    }

    @Test
    void slowNetworkIsLearntByWhoeverWatchesTheDead() {
        SimNetwork network = calm(5, 150);
        network.minDelayNanos = 600 * MILLISECOND;
        run(network, 60);

        double seconds = secondsUntilAllKnow(network, 5, node -> {});

        assertThat(seconds).isLessThan(12);
    }

    @Test
    void burstsOfLossConvictNobody() {
        SimNetwork network = calm(16, 160);

        for (int burst = 0; burst < 2; burst++) {
            network.loss = 0.01;
            run(network, 60);
            network.loss = 0.1;
            run(network, 30);
        }

        assertThat(moves(network, moved -> moved.fact().status() == MemberState.DOWN))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1.5, 2, 8, 60})
    void pausedNodeDoubtsItselfBeforeOthers(double seconds) {
        SimNetwork network = calm(5, 170);
        run(network, 20);
        SimNode paused = network.node(3);

        paused.paused = true;
        run(network, seconds);
        network.resume(paused);
        run(network, 30);

        assertThat(moves(network, moved -> moved.fact().id().value() != 3)).isEmpty();
        assertThat(living(network)).allMatch(node -> node.engine.livePeers() == 4);
    }

    /** Lifeguard's schedule: some nodes stand still for 128 ms to 8 s again and again. */
    @Test
    void nodesThatStandStillAgainAndAgainDoNotHaveTheHealthyConvicted() {
        int slow = 4;
        SimNetwork network = calm(16, 180);

        Scenarios.standStill(network, slow, 60, RandomSource.seeded(180));

        assertThat(moves(network, moved -> moved.fact().id().value() > slow)).isEmpty();
    }

    @Test
    void localHealthKeepsNodesWhoseDatagramsAreHeldBackFromConvictingOthers() {
        assertThat(Scenarios.convictionsBesideSlowNodes(5, LocalHealth.WORST, true, 120))
                .isZero();
        assertThat(Scenarios.convictionsBesideSlowNodes(5, 0, true, 120)).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeThatHearsOrSaysNothingIsConvictedOnceAndTakesNobodyWithIt(boolean deaf) {
        SimNetwork network = calm(16, 190);
        run(network, 20);
        network.nodes.values().forEach(node -> node.changes.clear());

        network.linkLoss = (from, to) -> (deaf ? to : from) == 5 ? 1 : 0;
        run(network, 120);

        for (SimNode node : living(network)) {
            if (node.id != 5) {
                assertThat(node.changes)
                        .filteredOn(PeerChange.StatusMoved.class::isInstance)
                        .extracting(change ->
                                ((PeerChange.StatusMoved) change).fact().status())
                        .containsSubsequence(MemberState.SUSPECT, MemberState.DOWN)
                        .doesNotHaveDuplicates();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0.8, 0.8", "0.8, 0", "0, 0.8", "0, 1"})
    void removesALossyNodeOnceAndTakesItBackWhenMended(double inbound, double outbound) {
        Scenarios.Removals removals = Scenarios.lossyNode(12, inbound, outbound, 120);

        assertThat(removals.ofFaulty()).isOne();
        assertThat(removals.ofHealthy()).isZero();
        assertThat(removals.secondsBack()).isLessThan(3);
    }

    /** The same missed probe once accused it again at each tick, ten times a heartbeat. */
    @Test
    void suspectsANodeThatHasRefutedOnlyAfterAnotherProbe() {
        SimNetwork network = calm(3, 195);
        network.linkLoss = (from, to) -> from == 3 || to == 3 ? 0.2 : 0;
        int most = 0;

        for (int heartbeat = 0; heartbeat < 300; heartbeat++) {
            network.nodes.values().forEach(node -> node.changes.clear());
            run(network, 1);
            most = Math.max(
                    most,
                    moves(
                                    network,
                                    moved -> moved.fact().id().value() == 3
                                            && moved.fact().status() == MemberState.SUSPECT)
                            .size());
        }

        assertThat(most)
                .as("suspicions within a heartbeat, at the two other nodes together")
                .isBetween(1, 4);
    }

    @Test
    void convictionTellsTheAccusersAndWhatIsKnownOfTheSilence() {
        SimNetwork network = calm(3, 200);
        run(network, 20);
        network.nodes.values().forEach(node -> node.changes.clear());

        network.node(3).dead = true;
        run(network, 6);

        PeerChange.StatusMoved convicted = moves(network, moved -> moved.fact().status() == MemberState.DOWN)
                .getFirst();
        assertThat(convicted.accusation().accusers()).isNotEmpty().doesNotContain(new NodeId(3));
        Silence silence = convicted.accusation().silence().orElseThrow();
        assertThat(silence.phi()).isGreaterThan(9);
        assertThat(silence.missedProbes()).isPositive();
        assertThat(silence.sinceSign()).isPositive();
        assertThat(silence.roundTrips()).hasSize(Silence.MAX_ROUND_TRIPS);
        assertThat(convicted.reason()).contains("phi").contains("missed probes");
    }

    @Test
    void higherPhiDoubtsLater() {
        SimNetwork eager = new SimNetwork(210, GossipConfig.lan().withPhi(1, 2));
        SimNetwork patient = new SimNetwork(210, GossipConfig.lan().withPhi(50, 90));
        for (SimNetwork network : List.of(eager, patient)) {
            network.fill(5);
            network.secondsToConverge(20);
            run(network, 20);
        }

        double soon = secondsUntilAllKnow(eager, 5, node -> {});
        double late = secondsUntilAllKnow(patient, 5, node -> {});

        assertThat(late).isGreaterThan(soon + 0.5);
    }

    private static List<PeerChange.StatusMoved> moves(SimNetwork network, Predicate<PeerChange.StatusMoved> wanted) {
        return network.nodes.values().stream()
                .flatMap(node -> node.changes.stream())
                .filter(PeerChange.StatusMoved.class::isInstance)
                .map(PeerChange.StatusMoved.class::cast)
                .filter(wanted)
                .toList();
    }

    /** Runs in pieces, without the recording that only replays need. */
    private static void run(SimNetwork network, double seconds) {
        for (double left = seconds; left > 0; left -= 5) {
            network.run(Math.min(5, left));
            network.recording.clear();
        }
    }

    private static SimNetwork calm(int count, long seed) {
        SimNetwork network = new SimNetwork(seed);
        network.fill(count);
        network.secondsToConverge(20);
        return network;
    }

    private static List<SimNode> living(SimNetwork network) {
        return network.nodes.values().stream().filter(node -> !node.dead).toList();
    }
}
