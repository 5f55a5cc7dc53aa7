package dev.agora.core.bus.switching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.CoordinatorConfig;
import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a node brings into a cluster that has no value yet. */
class FirstValueTest {
    private final TestCluster cluster = new TestCluster(ListeningProvider.of("Tuned", new Ports()));

    @AfterEach
    void closeAll() {
        cluster.close();
    }

    @Test
    void leavesTheFieldsOfAnOverrideOnItsNode() {
        SwitchNode node = cluster.start(
                1, 1, new CoordinatorConfig("Default", false, Optional.of("First"), Map.of("authSecret", "s3cret")));

        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> cluster.row().isPresent());

        assertThat(cluster.row().orElseThrow().value().type()).isEqualTo("Default");
        assertThat(node.follower.presentFields()).contains(Map.of());
    }

    @Test
    void storesOnlyTheFieldsOfItsTypeBesideAnOverride() {
        Map<String, String> ofBoth = Map.of("authSecret", "s3cret", "tuning", "fast");
        SwitchNode node = cluster.start(1, 1, new CoordinatorConfig("First", true, Optional.of("Tuned"), ofBoth));

        TestCluster.eventually().until(() -> cluster.row().isPresent());

        assertThat(node.follower.presentType()).isEqualTo("First");
        assertThat(node.follower.presentFields()).contains(Map.of("authSecret", "s3cret"));
    }

    @Test
    void startsAFrontEndWithAnOldPasswordBeforeAnyReplica() {
        cluster.frontEnds.add(new NodeId(3));
        CoordinatorConfig old = new CoordinatorConfig("First", true, Optional.empty(), Map.of("refuse", "yes"));

        SwitchNode frontEnd = cluster.start(3, 1, old);

        assertThat(frontEnd.bus.health().words()).startsWith("First degraded");
        cluster.start(1, 1, TestCluster.own("First"));
        TestCluster.eventually().until(() -> frontEnd.bus.health().isUp());
    }

    @Test
    void namesTheOwnSettingsThatTheStoredValueOverrules() {
        Map<String, String> own = Map.of("authSecret", "renewed", "inbox", "5", "listen", "here");
        CoordinatorMaker maker = cluster.start(2, 1, new CoordinatorConfig("First", true, Optional.empty(), own)).maker;

        assertThat(maker.idleSettings("First", Map.of("authSecret", "old", "inbox", "5")))
                .containsExactly("coordinator.authSecret");
        assertThat(maker.idleSettings("Second", Map.of())).containsExactly("coordinator.@type");
    }

    /** Seen in reading: {@code agora coordinator test} tried the node's type with no fields at all. */
    @Test
    void offersItsOwnFieldsForATestUntilAValueIsStored() {
        Map<String, String> fields = Map.of("authSecret", "s3cret");
        SwitchNode set = cluster.start(2, 1, new CoordinatorConfig("First", true, Optional.empty(), fields));
        SwitchNode overridden =
                cluster.start(3, 1, new CoordinatorConfig("First", true, Optional.of("Second"), fields));

        assertThat(cluster.row()).as("the value, while the leader is absent").isEmpty();
        assertThat(set.follower.presentType()).isEqualTo("First");
        assertThat(set.follower.presentFields()).contains(fields);
        assertThat(overridden.follower.presentType()).isEqualTo("Second");
        assertThat(overridden.follower.presentFields()).contains(fields);
    }
}
