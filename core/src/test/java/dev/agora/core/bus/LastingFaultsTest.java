package dev.agora.core.bus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bus.PeerDiagnosis.End;
import dev.agora.core.bus.PeerDiagnosis.Surroundings;
import dev.agora.core.bus.engine.MemberFact.Standing;
import dev.agora.core.bus.engine.PeerView;
import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Faults between nodes are told when they last, and only where nothing else tells of them. */
class LastingFaultsTest {
    private static final long HEARTBEAT = Duration.ofSeconds(1).toNanos();
    private static final End UP = new End(CoordinatorState.up("Nats"), false);
    private static final End OVERRIDDEN = new End(CoordinatorState.up("Redis"), true);

    private final LastingFaults faults = new LastingFaults();
    private long now;
    private Standing standing = Standing.LIVE;
    private String helloTrouble = "";
    private OptionalLong lastLoss = OptionalLong.empty();
    private boolean isLosing;
    private End here = UP;
    private End there = UP;

    @Test
    void tellsOfFailingCallsUntilTheyWork() {
        helloTrouble = "timeout";
        assertThat(during(10)).isEmpty();
        assertThat(during(10)).singleElement().asString().contains("node RPC to node 2 fails", "cluster.rpc-port");

        helloTrouble = "";
        assertThat(during(1)).isEmpty();
    }

    @Test
    void tellsOfLossesThatGoOn() {
        isLosing = true;

        assertThat(during(40))
                .singleElement()
                .asString()
                .contains("keep coming late or not at all", "its servers reach each other");
    }

    @Test
    void ignoresTheLossesOfAStartOrASwitch() {
        isLosing = true;
        there = new End(new CoordinatorState("Kafka", CoordinatorState.Code.DEGRADED, "it starts"), false);
        assertThat(during(60)).isEmpty();

        there = new End(CoordinatorState.up("Kafka"), false);
        assertThat(during(10)).isEmpty();

        here = there;
        isLosing = false;
        assertThat(during(60)).isEmpty();
    }

    @Test
    void leavesADeadNodeToMembership() {
        standing = Standing.GONE;
        helloTrouble = "connection refused";

        assertThat(during(60)).isEmpty();
    }

    @Test
    void tellsOfAnOverrideOnlyWhereItIsSet() {
        isLosing = true;
        there = OVERRIDDEN;
        assertThat(during(60)).isEmpty();

        there = UP;
        here = OVERRIDDEN;
        assertThat(during(60)).singleElement().asString().contains("coordinator.override");
    }

    @Test
    void tellsOfAnOverrideThatDegradesTheOthers() {
        here = OVERRIDDEN;
        there = new End(new CoordinatorState("Default", CoordinatorState.Code.DEGRADED, "no connection"), false);

        assertThat(during(60)).singleElement().asString().contains("coordinator.override");
    }

    /** All that is said during so many heartbeats. */
    private List<String> during(int heartbeats) {
        return LongStream.range(0, heartbeats)
                .mapToObj(_ -> beat())
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private Optional<String> beat() {
        now += HEARTBEAT;
        lastLoss = isLosing ? OptionalLong.of(now) : lastLoss;
        OptionalLong never = OptionalLong.empty();
        PeerView view = new PeerView(
                new NodeId(2),
                standing,
                "",
                new BootId(1, 1),
                7,
                7,
                never,
                "",
                never,
                never,
                never,
                helloTrouble,
                lastLoss,
                new PeerView.PeerCounts(0, 0, 0, 0));
        faults.see(view, new Surroundings(here, there, HEARTBEAT, now));
        return faults.words();
    }
}
