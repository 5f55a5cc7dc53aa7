package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

/** Virtual threads that spin keep their carriers, as those do that wait for a disk. */
class CarrierWatchTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicInteger spinning = new AtomicInteger();

    @Test
    void addsCarriersWhileAllAreHeldAndTakesThemBack() {
        int usual = scheduler.getParallelism();
        CarrierWatch watch = new CarrierWatch();
        try {
            for (int thread = 0; thread <= usual; thread++) {
                Thread.ofVirtual().start(this::spin);
            }

            await().atMost(LONG).untilAsserted(() -> {
                watch.look();
                assertThat(spinning).hasValue(usual + 1);
            });

            isOver.set(true);
            await().atMost(LONG).untilAsserted(() -> {
                watch.look();
                assertThat(scheduler.getParallelism()).isEqualTo(usual);
            });
        } finally {
            isOver.set(true);
            scheduler.setParallelism(usual);
        }
    }

    private void spin() {
        spinning.incrementAndGet();
        while (!isOver.get()) {
            Thread.onSpinWait();
        }
    }
}
