package dev.agora.spi.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.spi.Coordinator;
import dev.agora.spi.Reading;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The coordinator as a plug-in of a node: its classes, and what it shows to operators. */
interface PluginChecks extends KitChecks {
    /** Runs last: a second copy of a client has pools of its own, which the checks for leaked threads must not see. */
    @Test
    @Order(Integer.MAX_VALUE)
    @MendedBy("pluginClassPath() of the kit, when your jar holds what the default leaves out")
    default void worksInAClassLoaderOfItsOwn() throws IOException {
        PluginLoader classes = bench().keep(new PluginLoader(bench().kit().pluginClassPath()));
        classes.run(() -> {
            bench().use(classes.reload(bench().provider()));
            List<TckNode> nodes = bench().cluster(2);
            bench().send(nodes.getFirst(), 0, 20, 4);
            bench().awaitLanes(nodes.getLast(), 1, 20);
            readings(nodes.getFirst().coordinator());
            nodes.forEach(TckNode::close);
        });
    }

    @Test
    default void givesFewReadingsAtAnyTimeAndCountersThatOnlyGrow() {
        readings(bench().stranger(3).coordinator());
        List<TckNode> nodes = bench().cluster(2);
        Coordinator sender = nodes.getFirst().coordinator();
        Map<String, Reading> before = readings(sender);

        bench().send(nodes.getFirst(), 0, 2 * Reading.MAX_READINGS, 4);

        Map<String, Reading> after = readings(sender);
        for (Reading now : after.values()) {
            Reading earlier = before.getOrDefault(now.name(), now);
            assertThat(now.kind()).as("kind of %s", now.name()).isEqualTo(earlier.kind());
            if (now.kind() == Reading.Kind.COUNTER) {
                assertThat(now.value()).as("counter %s", now.name()).isGreaterThanOrEqualTo(earlier.value());
            }
        }
        sender.close();
        readings(sender);
    }

    @Test
    @MendedBy(
            "remarkableSettings() of the kit, which must differ from settings() only in what your coordinator remarks on")
    default void staysUpWhileItRemarksOnSomething() {
        CoordinatorTck kit = bench().kit();
        assertThat(bench().stranger(3).coordinator().remark())
                .as("remark before the start")
                .doesNotContain("\n");
        bench().cluster(1).getFirst().close(); // The backend is set up by the usual settings.
        boolean isRemarkable = !kit.remarkableSettings().equals(kit.settings());

        TckNode node = bench().cluster(2, kit.remarkableSettings()).getFirst();

        await().atMost(bench().patience()).untilAsserted(() -> {
            assertThat(node.complaint())
                    .as("why it is not up although payloads travel")
                    .isEmpty();
            if (isRemarkable) {
                assertThat(node.coordinator().remark()).as("remark").isNotBlank();
            }
        });
        assertThat(node.coordinator().remark()).as("remark").doesNotContain("\n");
    }

    /** The readings by name; asserts that a node would take them all. */
    private static Map<String, Reading> readings(Coordinator coordinator) {
        List<Reading> readings = coordinator.readings();
        assertThat(readings.size()).as("number of readings").isLessThanOrEqualTo(Reading.MAX_READINGS);
        assertThat(readings).extracting(Reading::name).doesNotHaveDuplicates();
        return readings.stream().collect(Collectors.toMap(Reading::name, reading -> reading));
    }
}
