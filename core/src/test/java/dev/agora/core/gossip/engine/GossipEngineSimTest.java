package dev.agora.core.gossip.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.agora.core.gossip.engine.SimNetwork.Recorded;
import dev.agora.core.gossip.engine.SimNetwork.SimNode;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol on a simulated network; every run is decided by its seed, and PacketWithinMtu, IncarnationsMonotone, LeftStaysLeft hold after every event. */
class GossipEngineSimTest {
    @ParameterizedTest
    @CsvSource({"3, 1", "16, 2", "64, 3"})
    void viewsConvergeFromOneSeed(int count, long seed) {
        SimNetwork network = cluster(count, seed);

        assertThat(network.secondsToConverge(20)).isLessThan(20);
    }

    /** 1,000 nodes need 2.1 rounds and 390 packets each; their simulation takes too long for every build. */
    @Test
    void manyNodesThatStartAtOnceAgreeWithinAFewRounds() {
        int count = 256;
        SimNetwork network = cluster(count, 19);

        double rounds = network.secondsToConverge(20);

        assertThat(rounds).isLessThan(4);
        assertThat(network.recording).hasSizeLessThan(250 * count);
    }

    /** Tried from outside: recorded pings at 2,000/s kept a restarted node out for half a minute. */
    @Test
    void aNodeJoinsWhileRecordedPingsComeInAFlood() {
        SimNetwork old = cluster(3, 14);
        old.secondsToConverge(20);
        List<GossipEvent> pings = old.recording.stream()
                .map(Recorded::event)
                .filter(datagram -> datagram.packet().message() instanceof GossipMessage.Ping)
                .map(GossipEvent.class::cast)
                .toList();
        SimNetwork fresh = new SimNetwork(18);
        SimNode first = fresh.start(1);
        flood(fresh, first, pings, 0);
        fresh.run(2);

        fresh.start(2, 1);

        assertThat(fresh.secondsToConverge(30)).isLessThan(2);
        assertThat(first.engine.strangersRefused()).isGreaterThan(1_000);
    }

    private static void flood(SimNetwork network, SimNode target, List<GossipEvent> pings, int next) {
        network.give(target, pings.get(next % pings.size()));
        network.clock.after(500_000, () -> flood(network, target, pings, next + 1));
    }

    @Test
    void viewsConvergeWithLossDuplicatesAndReordering() {
        SimNetwork network = new SimNetwork(4);
        network.loss = 0.1;
        network.duplication = 0.2;
        network.maxDelayNanos = 60_000_000;
        network.fill(16);

        network.secondsToConverge(60);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 16})
    void killedNodeIsConvictedByAll(int count) {
        SimNetwork network = cluster(count, 5);
        network.secondsToConverge(20);

        network.node(count).dead = true;
        network.run(8);

        living(network).forEach(node -> assertThat(node.sees(count)).isEqualTo(MemberState.DOWN));
        network.nodes.remove(count);
        living(network).forEach(node -> assertThat(node.engine.livePeers()).isEqualTo(count - 2));
    }

    @Test
    void hintConvictsFasterThanTheNextHeartbeat() {
        SimNetwork network = cluster(2, 6);
        network.secondsToConverge(20);
        network.run(3.05);

        network.node(2).dead = true;
        network.give(network.node(1), new GossipEvent.SuspectHint(new NodeId(2)));
        network.run(1.8);

        assertThat(network.node(1).sees(2)).isEqualTo(MemberState.DOWN);
    }

    @Test
    void pausedNodeRefutesWhenItGoesOn() {
        SimNetwork network = cluster(5, 7);
        network.secondsToConverge(20);
        network.run(20);
        SimNode paused = network.node(3);

        paused.paused = true;
        network.run(2);
        assertThat(network.nodes.values())
                .anyMatch(node -> node.changes.stream()
                        .anyMatch(change -> change instanceof PeerChange.StatusMoved moved
                                && moved.fact().status() == MemberState.SUSPECT));
        network.resume(paused);

        network.secondsToConverge(30);
        assertThat(paused.engine.self().incarnation()).isPositive();
        assertThat(paused.changes)
                .noneMatch(change -> change instanceof PeerChange.StatusMoved moved
                        && moved.fact().status() == MemberState.DOWN);
    }

    @Test
    void oneLinkCutConvictsNobodyBecauseHelpersAnswer() {
        SimNetwork network = cluster(5, 8);
        network.secondsToConverge(20);

        network.cut = (from, to) -> (from == 1 && to == 2) || (from == 2 && to == 1);
        network.run(60);

        living(network).forEach(node -> assertThat(node.engine.livePeers()).isEqualTo(4));
    }

    @Test
    void partitionOfTenMinutesHealsWithoutAnOperator() {
        SimNetwork network = cluster(16, 9);
        network.secondsToConverge(20);

        network.cut = (from, to) -> from <= 8 != to <= 8;
        network.run(600);
        living(network).forEach(node -> assertThat(node.engine.livePeers()).isEqualTo(7));
        network.recording.clear();
        network.cut = (from, to) -> false;

        assertThat(network.secondsToConverge(40)).isLessThan(3);
    }

    @Test
    void descriptionReachesAll() {
        SimNetwork network = cluster(16, 10);
        network.secondsToConverge(20);
        ByteString said = ByteString.copyFromUtf8("Zenoh up");

        network.give(network.node(7), new GossipEvent.Describe(said));
        network.secondsToConverge(20);

        living(network)
                .forEach(node -> assertThat(
                                node.engine.facts().get(6).description().bytes())
                        .isEqualTo(said));
    }

    @Test
    void stoppedIsKnownAtOnceAndLeftStaysLeft() {
        SimNetwork network = cluster(5, 11);
        network.secondsToConverge(20);

        network.give(network.node(4), new GossipEvent.Stop());
        network.give(network.node(5), new GossipEvent.Leave());
        network.node(4).dead = true;
        network.node(5).dead = true;
        network.run(0.1);
        living(network).forEach(node -> assertThat(node.sees(4)).isEqualTo(MemberState.STOPPED));
        network.run(120);

        living(network).forEach(node -> {
            assertThat(node.sees(4)).isEqualTo(MemberState.STOPPED);
            assertThat(node.sees(5)).isEqualTo(MemberState.LEFT);
        });
    }

    @Test
    void nextStartReplacesTheOneBeforeWithoutAClash() {
        SimNetwork network = cluster(3, 12);
        network.secondsToConverge(20);

        network.node(3).dead = true;
        SimNode again = network.start(3, 1);
        network.secondsToConverge(20);

        living(network)
                .forEach(node ->
                        assertThat(node.engine.facts().get(2).start().boot()).isEqualTo(again.boot));
        assertThat(again.changes).noneMatch(PeerChange.DuplicateNodeId.class::isInstance);
    }

    @Test
    void replayedDatagramsMoveNothing() {
        SimNetwork network = cluster(3, 13);
        network.secondsToConverge(20);
        network.give(network.node(2), new GossipEvent.Describe(ByteString.copyFromUtf8("later")));
        network.run(5);
        List<Recorded> recorded = List.copyOf(network.recording);
        List<PeerFact> before = network.node(1).engine.facts();

        recorded.forEach(datagram -> network.give(network.node(datagram.to()), datagram.event()));

        assertThat(network.node(1).engine.facts()).isEqualTo(before);
        assertThat(network.node(1).engine.replayed()).isPositive();
    }

    @Test
    void keepsCallingASeedWhoseAddressReflectedADatagram() {
        SimNetwork network = new SimNetwork(16);
        SimNode joiner = network.start(1, 2, 3);
        network.start(3);
        network.run(5);
        GossipEvent.Received own = network.recording.stream()
                .filter(datagram -> datagram.to() == 3)
                .map(Recorded::event)
                .findFirst()
                .orElseThrow();

        network.give(
                joiner,
                new GossipEvent.Received(SimNetwork.address(2), own.origin(), own.boot(), own.counter(), own.packet()));
        network.start(2);
        network.run(60);

        assertThat(network.viewsConverge()).isTrue();
    }

    @Test
    void recordedDatagramsMoveNothingAfterEverybodyRestarted() {
        SimNetwork old = cluster(3, 14);
        old.secondsToConverge(20);
        old.give(old.node(3), new GossipEvent.Leave());
        old.run(1);

        SimNetwork fresh = new SimNetwork(15);
        SimNode alone = fresh.start(1);
        fresh.run(1);
        old.recording.stream()
                .filter(datagram -> datagram.to() == 1)
                .forEach(datagram -> fresh.give(alone, datagram.event()));
        fresh.run(1);

        assertThat(alone.engine.facts()).hasSize(1);
        assertThat(alone.engine.strangersRefused()).isPositive();
    }

    @Test
    void confirmsARestartedNodeWithoutWaitingForAHeartbeat() {
        for (int seed = 1; seed <= 20; seed++) {
            SimNetwork network = cluster(3, seed);
            network.secondsToConverge(20);
            network.give(network.node(3), new GossipEvent.Stop());
            network.run(2 + seed / 20.0);

            SimNode again = network.start(3, 1);
            network.run(0.15);

            assertThat(again.engine.isEstablished()).as(network.seedHint()).isTrue();
        }
    }

    @Test
    void answerToAStrangerIsNotLargerThanItsPing() {
        int ping = GossipCodec.encode(new Packet(new GossipMessage.Ping(-1), List.of(), 0)).length;
        int ack =
                GossipCodec.encode(new Packet(new GossipMessage.Ack(-1, -1, true, Claim.KNOWN), List.of(), -1)).length;

        assertThat(ack).isLessThanOrEqualTo(ping);
    }

    @Test
    void sameSeedGivesTheSameTrace() {
        assertThat(trace(16)).isEqualTo(trace(16));
    }

    private static List<Recorded> trace(long seed) {
        SimNetwork network = cluster(5, seed);
        network.run(5);
        return network.recording;
    }

    private static SimNetwork cluster(int count, long seed) {
        SimNetwork network = new SimNetwork(seed);
        network.fill(count);
        return network;
    }

    private static List<SimNode> living(SimNetwork network) {
        return network.nodes.values().stream().filter(node -> !node.dead).toList();
    }
}
