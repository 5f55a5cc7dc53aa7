package dev.agora.core.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.bus.SteeredCoordinator.Fault;
import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.bus.engine.SendWindow;
import dev.agora.core.event.ClusterEvent.CredentialRevoked;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BootId;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Guarantee B3 for a coordinator that is not up, stalls, or cancels: peers are told without waiting for a heartbeat. */
class DegradedCoordinatorTest {
    /** So long that nothing arrives by the exchange of positions. */
    private static final Duration HEARTBEAT = Duration.ofHours(1);

    private final BusNode.Cluster cluster = new BusNode.Cluster();
    private final BusNode one = new BusNode(cluster, 1, new BootId(1, 1), HEARTBEAT);
    private final BusNode two = new BusNode(cluster, 2, new BootId(2, 2), HEARTBEAT);

    @AfterEach
    void closeAll() {
        one.close();
        two.close();
    }

    @Test
    void tellsPeersOfEachFrameAtOnceWhileItsCoordinatorIsNotUp() {
        one.join();
        two.join();
        publishAndAwait(1);
        one.steered().fault = Fault.DEGRADE;

        for (int account = 2; account <= 5; account++) {
            publishAndAwait(account);
        }

        assertThat(two.resyncs).isEmpty();
    }

    @Test
    void tellsAPeerAtOnceThatAloneHasLostTheBroker() {
        one.join();
        two.join();
        publishAndAwait(1);
        two.bus.use("InMemory", new AbsentCoordinator("its password is refused", Instant.EPOCH));
        await().atMost(Duration.ofSeconds(30)).until(() -> two.told().isFault());

        for (int account = 2; account <= 5; account++) {
            publishAndAwait(account);
        }

        assertThat(two.resyncs).isEmpty();
    }

    @Test
    void tellsPeersOfAStallThatSoonFollowsAnother() {
        one.join();
        two.join();
        publishAndAwait(1);
        one.steered().fault = Fault.STALL;
        publishAndAwait(2);
        one.steered().stalled.complete(null);
        one.steered().stalled = new CompletableFuture<>();

        one.bus.publish(new CredentialRevoked(new AccountId(3)));

        // The timer that gives the first stalled frame up would find the second one too, but only at the limit.
        await().atMost(Duration.ofSeconds(SendWindow.LIMIT_SECONDS - 1))
                .untilAsserted(() -> assertThat(two.events).hasSize(3));
    }

    @Test
    void takesACancelledStageForAFailedPublish() {
        one.join();
        two.join();
        publishAndAwait(1);
        one.steered().fault = Fault.CANCEL;

        publishAndAwait(2);

        assertThat(one.bus.counters().of(BusCounter.PUBLISH_FAILED)).isEqualTo(1);
    }

    private void publishAndAwait(int account) {
        one.bus.publish(new CredentialRevoked(new AccountId(account)));
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(two.events).hasSize(account));
    }
}
