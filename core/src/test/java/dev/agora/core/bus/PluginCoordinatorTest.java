package dev.agora.core.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.BootId;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.Reading;
import dev.agora.spi.Subscription;
import dev.agora.spi.tck.InMemoryProvider;
import dev.agora.spi.tck.LogLines;
import dev.agora.spi.tck.fault.Forwarding;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the bus takes of a plug-in's readings and remark. */
class PluginCoordinatorTest {
    private final BusNode node = new BusNode(new BusNode.Cluster(), 1, new BootId(1, 1));

    @BeforeEach
    void join() {
        node.join();
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void takesTheFirstOfEndlessReadings() {
        node.steered().readings = () -> new AbstractList<>() {
            @Override
            public Reading get(int index) {
                return Reading.counter("lane_" + index, index);
            }

            @Override
            public int size() {
                return Integer.MAX_VALUE;
            }
        };

        assertThat(node.bus.health().readings()).hasSize(Reading.MAX_READINGS).startsWith(Reading.counter("lane_0", 0));
    }

    @Test
    void takesEachNameOnce() {
        node.steered().readings = () -> List.of(Reading.gauge("lag", 1), Reading.counter("lag", 2));

        assertThat(node.bus.health().readings()).containsExactly(Reading.gauge("lag", 1));
    }

    @Test
    void staysUpAndNamesThePluginWhileItsReadingsThrow() {
        node.steered().readings = () -> {
            throw new NoClassDefFoundError("org/example/Meter");
        };
        BusHealth broken = node.bus.health();
        node.steered().readings = List::of;

        assertThat(broken.isUp()).isTrue();
        assertThat(broken.readings()).isEmpty();
        assertThat(broken.remark()).contains("failed to give its readings", "SteeredCoordinator", "org/example/Meter");
        assertThat(node.bus.health().remark()).isEmpty();
    }

    @Test
    void namesThePluginWhoseRemarkThrows() {
        node.steered().remark = () -> {
            throw new StackOverflowError();
        };

        assertThat(node.bus.health().remark()).contains("failed to give its remark", "StackOverflowError");
    }

    @Test
    void staysUpAndLogsARemarkOnOneBoundedLine() {
        try (LogLines log = new LogLines(BusWatch.class.getName())) {
            node.steered().remark = () -> "two\r\npartitions" + "!".repeat(100_000);

            await().until(() -> log.has("remarks: two partitions"));
            assertThat(node.bus.health().isUp()).isTrue();
            assertThat(node.bus.health().remark()).startsWith("two partitions!").hasSizeLessThanOrEqualTo(500);
        }
    }

    @Test
    @SuppressWarnings("NullAway") // A stranger's plug-in is not checked.
    void namesThePluginWhoseHealthHasNoReason() {
        Coordinator mute = new Forwarding(node.coordinator(new InMemoryProvider())) {
            @Override
            public CoordinatorHealth health() {
                return new CoordinatorHealth.Down(null, Instant.EPOCH);
            }
        };

        node.bus.use("Mute", new PluginCoordinator(mute, new PluginCalls(mute.getClass())));

        assertThat(node.bus.health().words()).contains("failed to say how it is");
    }

    @Test
    void givesUpACloseThatNeverReturns() {
        CompletableFuture<Boolean> gate = new CompletableFuture<>();
        Coordinator stuck = new Forwarding(node.coordinator(new InMemoryProvider())) {
            @Override
            public void close() {
                sound.close();
                var _ = gate.join();
            }
        };
        node.bus.backends().openBeside(2, "Stuck", new PluginCoordinator(stuck, new PluginCalls(stuck.getClass())));

        try {
            assertThat(CompletableFuture.runAsync(() -> node.bus.backends().dropBeside(2, "rolled back")))
                    .succeedsWithin(Duration.ofSeconds(30));
        } finally {
            gate.complete(true);
        }
    }

    @Test
    void givesUpASubscriptionThatNeverReturns() {
        CompletableFuture<Subscription> gate = new CompletableFuture<>();
        Coordinator stuck = new Forwarding(node.coordinator(new InMemoryProvider())) {
            @Override
            public Subscription subscribe(MessageHandler handler) {
                return gate.join();
            }
        };

        try (PluginCoordinator guarded = new PluginCoordinator(stuck, new PluginCalls(stuck.getClass()))) {
            assertThatThrownBy(() -> guarded.subscribe(_ -> {}, Duration.ofMillis(10)))
                    .hasMessageContaining("did not end its start");
        } finally {
            gate.complete(() -> {});
        }
    }
}
