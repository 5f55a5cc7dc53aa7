package dev.agora.core.gossip.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.gossip.engine.SimNetwork.Recorded;
import dev.agora.core.gossip.engine.SimNetwork.SimNode;
import dev.agora.core.model.BootId;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Front ends that come and go beside the replicas 1 to 3. OnlyDepartedFrontEndsAreForgotten, ForgottenStaysForgotten and the
 * other invariants of {@link SimNetwork} hold after every event.
 */
class ForgettingSimTest {
    /** Seconds after which a front end that died is convicted and forgotten. */
    private static final int FORGOTTEN = 320;

    private static final NodeId ONE = new NodeId(1);

    /** Each front end runs for two minutes; then it stops or, one in fifty, is killed. A long heartbeat keeps the run short. */
    @Test
    void forgetsTenThousandFrontEndsOfTwoWeeks() {
        int heartbeat = 240;
        SimNetwork network = new SimNetwork(1, GossipConfig.lan().withHeartbeat(Duration.ofSeconds(heartbeat)));
        network.isRecording = false;
        network.fill(3);

        for (int id = 10; id < 10_010; id++) {
            int seed = 1 + id % 3;
            network.startFrontEnd(id, seed);
            network.run(120);
            assertThat(network.node(seed).engine.facts())
                    .hasSizeLessThan(2 * FORGOTTEN)
                    .last()
                    .returns(new NodeId(id), PeerFact::id)
                    .returns(MemberState.ALIVE, PeerFact::status);
            end(network, id, id % 50 == 0);
        }
        network.run(FORGOTTEN * heartbeat);

        network.secondsToConverge(heartbeat);
        assertMembers(network, 1, 2, 3);
        assertNobodyConvicted(network, 1, 2, 3);
    }

    @Test
    void showsDepartedFrontEndsForFiveMinutesWithoutProbes() {
        SimNetwork network = withFrontEnds(2, 4, 5, 6);
        end(network, 4, true);
        end(network, 5, false);
        network.give(network.node(6), new GossipEvent.Leave());
        network.nodes.remove(6);
        network.run(20);
        network.isRecording = true;

        network.run(270);

        assertMembers(network, 1, 2, 3, 4, 5, 6);
        assertThat(network.recording).allMatch(datagram -> datagram.to() <= 3);
        network.run(30);
        assertMembers(network, 1, 2, 3);
    }

    /** The leader makes up for this with a Resync, see UntoldChangesTest. */
    @Test
    void leavesABriefFrontEndUnknownToANodeThatLostDatagrams() {
        SimNetwork network = withFrontEnds(3, 4);
        network.cut = (_, to) -> to == 4;
        network.startFrontEnd(5, 1);
        network.run(0.5);
        end(network, 5, false);
        network.run(0.2);
        network.cut = (_, _) -> false;
        network.run(60);

        assertThat(network.node(1).members()).contains(5);
        assertThat(network.node(4).members()).containsExactly(1, 2, 3, 4);
        assertNobodyConvicted(network, 1, 2, 3, 4);
    }

    @Test
    void tellsNewNodesNothingOfDepartedFrontEnds() {
        SimNetwork network = withFrontEnds(3, 4);
        end(network, 4, false);
        network.run(200);

        network.startFrontEnd(5, 1);
        network.run(20);
        network.isRecording = true;
        network.run(20);

        assertThat(network.node(5).members()).containsExactly(1, 2, 3, 5);
        assertThat(network.recording)
                .noneMatch(datagram -> datagram.event().packet().message() instanceof GossipMessage.Inventory);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void correctsANodeThatSleptThroughADeparture(boolean isKilled) {
        SimNetwork network = withFrontEnds(4, 4);
        SimNode sleeper = network.node(3);
        sleeper.paused = true;
        network.cut = (_, to) -> to == 3;
        end(network, 4, isKilled);
        network.run(FORGOTTEN);

        network.cut = (_, _) -> false;
        network.resume(sleeper);

        network.secondsToConverge(20);
        assertThat(network.node(1).members()).containsExactly(1, 2, 3);
        network.run(FORGOTTEN);
        assertMembers(network, 1, 2, 3);
    }

    /** A container that is started anew has another node id, and may get the same address. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 1.5})
    void convictsAFrontEndWhoseAddressAnotherNodeHasTaken(double secondsBetween) {
        SimNetwork network = withFrontEnds(6, 4);
        end(network, 4, true);
        network.run(secondsBetween);

        network.startFrontEndInPlaceOf(4, 5, 1);

        network.secondsToConverge(20);
        network.run(FORGOTTEN);
        assertMembers(network, 1, 2, 3, 5);
        assertNobodyConvicted(network, 1, 2, 3, 5);
    }

    @Test
    void correctsANodeThatSleptWhileAnAddressChangedHands() {
        SimNetwork network = withFrontEnds(7, 4);
        network.node(3).paused = true;
        network.cut = (_, to) -> to == 3;
        end(network, 4, true);
        network.run(30);
        network.startFrontEndInPlaceOf(4, 5, 1);
        network.run(30);

        network.cut = (_, _) -> false;
        network.resume(network.node(3));

        network.secondsToConverge(20);
        assertNobodyConvicted(network, 1, 2, 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 100, 400, 1_001, 1_002, 1_003})
    void takesFrontEndsBackAfterAPartition(int seconds) {
        SimNetwork network = withFrontEnds(seconds, 4, 5, 6, 7);
        network.cut = (from, to) -> from <= 5 != to <= 5;
        network.run(seconds);
        network.nodes.values().forEach(node -> node.changes.clear());

        network.cut = (_, _) -> false;

        network.secondsToConverge(15);
        assertMembers(network, 1, 2, 3, 4, 5, 6, 7);
        assertNobodyConvicted(network, 1, 2, 3, 4, 5);
    }

    @Test
    void takesBackAFrontEndThatSleptAndMissedItsConviction() {
        SimNetwork network = withFrontEnds(5, 4);
        network.node(4).paused = true;
        network.cut = (_, to) -> to == 4;
        network.run(FORGOTTEN);
        assertThat(network.node(1).members()).containsExactly(1, 2, 3);

        network.cut = (_, _) -> false;
        network.resume(network.node(4));

        network.secondsToConverge(15);
        assertMembers(network, 1, 2, 3, 4);
    }

    @Test
    void remembersReplicasThroughAPartitionOfAnHour() {
        SimNetwork network = SimNetwork.calm(3, 6);
        network.cut = (from, to) -> from == 3 || to == 3;
        network.run(3_600);
        assertMembers(network, 1, 2, 3);

        network.cut = (_, _) -> false;

        network.secondsToConverge(3);
    }

    /** A new pod gets the address of an earlier one, and so its node id. */
    @ParameterizedTest
    @ValueSource(ints = {20, FORGOTTEN})
    void admitsANewStartUnderTheIdOfADepartedOne(int secondsLater) {
        SimNetwork network = withFrontEnds(7, 4);
        end(network, 4, false);
        network.run(secondsLater);

        network.startFrontEnd(4, 1);

        network.secondsToConverge(5);
        assertMembers(network, 1, 2, 3, 4);
    }

    @Test
    void expelsARemovedFrontEndThatComesBackForgotten() {
        SimNetwork network = withFrontEnds(8, 4);
        network.cut = (from, to) -> from == 4 || to == 4;
        network.give(network.node(1), new GossipEvent.Remove(new NodeId(4)));
        network.run(FORGOTTEN);

        network.cut = (_, _) -> false;
        network.run(15);

        assertThat(network.node(4).changes).anyMatch(PeerChange.Expelled.class::isInstance);
        assertThat(network.node(1).members()).containsExactly(1, 2, 3);
    }

    @Test
    void ignoresRecordedDatagramsOfAForgottenFrontEnd() {
        SimNetwork network = SimNetwork.calm(3, 9);
        network.isRecording = true;
        network.startFrontEnd(4, 1);
        network.run(10);
        List<Recorded> recorded = List.copyOf(network.recording);
        end(network, 4, true);
        network.run(FORGOTTEN);

        recorded.stream()
                .filter(datagram -> datagram.to() <= 3)
                .forEach(datagram -> network.give(network.node(datagram.to()), datagram.event()));
        network.run(5);

        assertMembers(network, 1, 2, 3);
    }

    @Test
    void takesNothingBackFromAVersionThatNeverForgets() {
        SimNetwork network = SimNetwork.calm(3, 10);
        SimNode old = network.startUnforgetting(4, 1);
        for (int id = 10; id < 60; id++) {
            network.startFrontEnd(id, 4);
            network.secondsToConverge(20);
            end(network, id, id % 2 == 0);
        }
        network.run(FORGOTTEN);

        network.startFrontEnd(5, 4);

        network.secondsToConverge(10);
        network.run(30);
        assertThat(old.members()).hasSize(55);
        assertThat(network.node(1).members()).containsExactly(1, 2, 3, 4, 5);
        assertThat(network.node(5).members()).containsExactly(1, 2, 3, 4, 5);
        assertNobodyConvicted(network, 1, 2, 3, 4);
    }

    @Test
    void givesThePlaceOfTheFirstDepartedToALiveNode() {
        MemberTable table = table();
        IntStream.rangeClosed(2, MemberTable.MAX_PEERS + 1).forEach(id -> table.merge(frontEnd(id), ONE, 0));
        table.remove(new NodeId(9), 1);
        table.remove(new NodeId(7), 2);

        table.merge(frontEnd(5_000), ONE, 3);

        assertThat(table.find(new NodeId(5_000))).isPresent();
        assertThat(table.find(new NodeId(9))).isEmpty();
        assertThat(table.size()).isEqualTo(MemberTable.MAX_PEERS + 1);
    }

    /** A front end that was cut off has convicted all others, and tells of it before and after it is admitted again. */
    @Test
    void distrustsConvictionsByUnknownAndNewFrontEnds() {
        MemberTable table = table();
        PeerFact healthy = frontEnd(2);
        PeerFact accuser = frontEnd(3);
        table.merge(healthy, healthy.id(), 0);

        table.merge(healthy.withStatus(MemberState.DOWN, 3), accuser.id(), 1);
        assertThat(table.find(healthy.id())).map(PeerFact::status).contains(MemberState.ALIVE);

        table.merge(accuser, accuser.id(), 2);
        table.merge(healthy.withStatus(MemberState.DOWN, 3), accuser.id(), 3);
        assertThat(table.find(healthy.id())).map(PeerFact::status).contains(MemberState.SUSPECT);
    }

    private static MemberTable table() {
        GossipConfig config = GossipConfig.lan().withFrontEnds(SimNetwork.FRONT_END::equals);
        PeerFact own = frontEnd(1);
        Self self = new Self(own.start(), own.address(), SimNetwork.FRONT_END);
        LocalHealth health = new LocalHealth(LocalHealth.WORST);
        return new MemberTable(config, self, health, new Watches(config, health), new Rumours(), new Outbox());
    }

    private static PeerFact frontEnd(int id) {
        PeerStart start = new PeerStart(new NodeId(id), new BootId(id, 1), 0);
        return new Self(start, SimNetwork.address(id), SimNetwork.FRONT_END).fact();
    }

    private static SimNetwork withFrontEnds(long seed, int... ids) {
        SimNetwork network = SimNetwork.calm(3, seed);
        IntStream.of(ids).forEach(id -> network.startFrontEnd(id, 1));
        network.secondsToConverge(20);
        network.run(10);
        return network;
    }

    private static void end(SimNetwork network, int id, boolean isKilled) {
        if (!isKilled) {
            network.give(network.node(id), new GossipEvent.Stop());
        }
        network.node(id).dead = true;
        network.nodes.remove(id);
    }

    private static void assertMembers(SimNetwork network, Integer... ids) {
        for (SimNode node : network.nodes.values()) {
            assertThat(node.members())
                    .as("members of node " + node.id + network.seedHint())
                    .containsExactly(ids);
        }
    }

    /** Asserts that none of these nodes took another one of them for down. */
    private static void assertNobodyConvicted(SimNetwork network, Integer... ids) {
        List<Integer> healthy = List.of(ids);
        for (int id : healthy) {
            assertThat(network.node(id).convictions(healthy::contains))
                    .as("convictions by node " + id + network.seedHint())
                    .isZero();
        }
    }
}
