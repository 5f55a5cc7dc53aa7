package dev.agora.core.bus.switching;

import static dev.agora.core.bus.switching.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bus.switching.CoordinatorChange.Result;
import dev.agora.core.config.CoordinatorConfig;
import dev.agora.core.model.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes that switch between coordinators that listen on the node's address, where only one can be open at a time. */
class InPlaceSwitchTest {
    private final Ports ports = new Ports();
    private final ListeningProvider zenoh = ListeningProvider.of("Zenoh", ports);
    private final ListeningProvider other = ListeningProvider.of("OtherPeers", ports);
    private final TestCluster cluster = new TestCluster(zenoh, other);

    @AfterEach
    void closeAll() {
        cluster.close();
        assertThat(ports.taken()).isZero();
    }

    private Result set(int node, String type, Map<String, String> fields) {
        return new CoordinatorChange(node(node).follower).set(type, fields, progress -> {});
    }

    private SwitchNode node(int id) {
        return Objects.requireNonNull(cluster.nodes.get(new NodeId(id)));
    }

    private void awaitHealth(String words) {
        eventually()
                .untilAsserted(() -> assertThat(cluster.nodes.values())
                        .allMatch(node -> node.bus.health().words().equals(words)));
    }

    @Test
    void changesFieldsAndTypeUnderLoadWithoutALostADuplicatedOrADisorderedEvent() {
        cluster.startThree("Default");
        try (SwitchLoad load = new SwitchLoad(cluster.nodes.values())) {
            load.awaitEach(300);
            assertThat(set(2, "Zenoh", Map.of("tuning", "first"))).isEqualTo(new Result.Switched(2));
            load.awaitEach(300);
            assertThat(set(1, "Zenoh", Map.of("tuning", "second"))).isEqualTo(new Result.Switched(3));
            load.awaitEach(300);
            assertThat(set(3, "OtherPeers", Map.of())).isEqualTo(new Result.Switched(4));
            load.awaitEach(300);
            assertThat(set(3, "Default", Map.of())).isEqualTo(new Result.Switched(5));
            load.awaitEach(300);
            load.requireExactlyOnceInOrder();
        }
        cluster.awaitStable(5);
        awaitHealth("Default up");
        assertThat(zenoh.broker().connections()).isEqualTo(3);
        assertThat(other.broker().connections()).isZero();
    }

    @Test
    void switchesBetweenOneThatListensAndOneThatDoesNotSideBySide() {
        cluster.startThree("Zenoh");

        assertThat(set(1, "First", Map.of())).isEqualTo(new Result.Switched(2));
        assertThat(set(1, "Zenoh", Map.of())).isEqualTo(new Result.Switched(3));

        cluster.awaitStable(3);
        awaitHealth("Zenoh up");
    }

    @Test
    void rollsBackAndOpensTheOneBeforeAgainOnAllNodesWhenOneCannotStartTheTarget() {
        cluster.startThree("Default");
        try (SwitchLoad load = new SwitchLoad(cluster.nodes.values())) {
            load.awaitEach(100);

            assertThat(set(1, "Zenoh", Map.of("failsOn", "3")))
                    .isInstanceOfSatisfying(
                            Result.RolledBack.class,
                            back -> assertThat(back.reasons())
                                    .containsExactlyEntriesOf(
                                            Map.of(new NodeId(3), "failsOn names this node; take it away")));

            cluster.awaitStable(1);
            awaitHealth("Default up");
            load.awaitEach(100);
            load.requireExactlyOnceInOrder();
        }
        assertThat(zenoh.broker().connections()).isEqualTo(3);
    }

    @Test
    void rollsBackWhenThePlugInOfTheTargetIsMissingOnOneNode() {
        cluster.start(1, 1, TestCluster.own("Zenoh"));
        cluster.start(2, 1, TestCluster.own("Zenoh"));
        cluster.startWith(3, 1, TestCluster.own("Zenoh"), zenoh);
        cluster.awaitStable(1);

        assertThat(set(1, "OtherPeers", Map.of()))
                .isInstanceOfSatisfying(
                        Result.RolledBack.class,
                        back -> assertThat(back.reasons().get(new NodeId(3))).contains("no coordinator of type"));

        cluster.awaitStable(1);
        awaitHealth("Zenoh up");
    }

    @Test
    void takesANodeWithAnOverrideThatListensAlong() {
        cluster.startThree("First");
        cluster.stop(3);
        cluster.start(3, 2, new CoordinatorConfig("First", true, Optional.of("Default"), Map.of()));
        assertThat(node(3).bus.health().words()).isEqualTo("Default up");

        assertThat(set(1, "Zenoh", Map.of())).isEqualTo(new Result.Switched(2));

        cluster.awaitStable(2);
        awaitHealth("Zenoh up");
    }
}
