package dev.agora.core.gossip.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.agora.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An engine leaves out only the ticks that would do nothing. */
class RestSimTest {
    @Test
    void needsAThirdOfTheTicksWhileAllIsWell() {
        SimNetwork network = SimNetwork.calm(3, 1);
        network.ticks = 0;

        network.run(100);

        assertThat(network.ticks / 3.0 / 100).as("ticks a heartbeat").isBetween(2.0, 3.5);
    }

    @Test
    void needsAllTicksWhileMembersSayNewThings() {
        SimNetwork network = SimNetwork.calm(3, 1);
        network.ticks = 0;

        for (int second = 0; second < 100; second++) {
            network.give(network.node(1), new GossipEvent.Describe(ByteString.copyFromUtf8("applied " + second)));
            network.run(1);
        }

        assertThat(network.ticks / 3.0 / 100).as("ticks a heartbeat").isGreaterThan(9.8);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void sendsAndFindsTheSameAsWithAllTicks(long seed) {
        assertThat(trace(seed, false)).isEqualTo(trace(seed, true));
    }

    /** What arrives and what the nodes report, second by second, through losses, a partition, a crash and a silent death. */
    private static List<Object> trace(long seed, boolean givesAllTicks) {
        SimNetwork network = new SimNetwork(seed);
        network.givesAllTicks = givesAllTicks;
        network.fill(6);
        List<Object> trace = new ArrayList<>();
        for (int second = 0; second < 120; second++) {
            network.loss = second >= 20 && second < 40 ? 0.2 : 0;
            boolean isCut = second >= 50 && second < 60;
            network.cut = (from, to) -> isCut && (from <= 2) != (to <= 2);
            network.node(5).dead = second >= 80;
            network.node(6).dead = second >= 100;
            if (second == 80) {
                network.give(network.node(1), new GossipEvent.ProcessDied(new NodeId(5)));
            }
            network.run(1);
            trace.add(List.copyOf(network.recording));
            network.recording.clear();
            network.nodes.values().forEach(node -> trace.add(node.changes.size()));
        }
        return trace;
    }
}
