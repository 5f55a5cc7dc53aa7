package dev.agora.core.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.bus.SteeredCoordinator.Fault;
import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.model.BootId;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.tck.LogLines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the log and the other nodes learn of a node's coordinator. */
class BusWatchTest {
    /** So long that no heartbeat makes the bus look at its coordinator. */
    private static final Duration NEVER = Duration.ofHours(1);

    private final LogLines log = new LogLines(BusWatch.class.getName());
    private final BusNode.Cluster cluster = new BusNode.Cluster();
    private final BusNode one = new BusNode(cluster, 1, new BootId(1, 1), NEVER);

    @AfterEach
    void closeAll() {
        one.close();
        log.close();
    }

    @Test
    void warnsOfNoTroubleThatPassesAtOnce() {
        one.join();

        steer(Fault.DEGRADE);
        awaitTold(CoordinatorState.Code.DEGRADED);
        steer(Fault.NONE);
        awaitTold(CoordinatorState.Code.UP);

        assertThat(log.with("WARN")).isEmpty();
    }

    @Test
    void warnsOfTroubleThatLastsWithoutBeingToldAgain() {
        one.join();

        steer(Fault.DEGRADE);

        await().until(() -> log.has("WARN", "InMemory degraded: it has no peer"));
    }

    @Test
    void missesNoMemberWhoseBusDoesNotRunYet() {
        try (BusNode two = new BusNode(cluster, 2, new BootId(2, 2), Duration.ofMillis(20));
                CoordinatorThreads threads = new CoordinatorThreads()) {
            var context = new BusCoordinatorContext(one.loan(threads), CoordinatorSettings.of(List.of(), Map.of()));
            cluster.see(two.member());
            assertThat(context.peers()).as("while both start").hasSize(1);

            one.join();
            awaitTold(CoordinatorState.Code.UP);
            await().during(Duration.ofMillis(200)).until(() -> context.peers().isEmpty());

            two.connect();
            await().untilAsserted(() ->
                    assertThat(context.peers()).extracting(PeerAddress::nodeId).containsExactly(2));
        }
    }

    private void steer(Fault fault) {
        one.steered().fault = fault;
        one.bus.reporter().healthChanged(one.steered().health());
    }

    private void awaitTold(CoordinatorState.Code code) {
        await().pollInterval(Duration.ofMillis(5)).until(() -> one.told().code() == code);
    }
}
