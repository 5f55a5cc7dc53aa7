package dev.agora.core.bus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bus.engine.ReceiveEffect.Deliver;
import dev.agora.core.bus.engine.ReceiveEffect.Fetch;
import dev.agora.core.bus.engine.ReceiveEffect.Hello;
import dev.agora.core.bus.engine.ReceiveEffect.Resync;
import dev.agora.core.event.EventBatch;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that stands still during a repair, as in a pause of its machine, does not count that time against the repair. */
class StandstillTest {
    private static final long HEARTBEAT = 1_000_000_000L;
    private static final NodeId PEER = new NodeId(1);
    private static final BootId BOOT = new BootId(1, 1);

    private final ReceivingEngine engine = new ReceivingEngine(HEARTBEAT, BusBounds.STANDARD, RandomSource.seeded(1));
    private long nowNanos = HEARTBEAT;

    /** After the pause the frames that waited in the socket may reach the engine before its next tick does. */
    @Test
    void keepsRepairingWhenAFrameComesBeforeTheNextTick() {
        MemberFact live = new MemberFact(PEER, BOOT, MemberFact.Standing.LIVE, 0, "is ALIVE");
        Hello hello = first(Hello.class, step(new ReceiveEvent.Members(List.of(live))));
        step(new ReceiveEvent.HelloAnswered(PEER, hello.random(), BOOT, 1, 0));
        Fetch fetch = first(Fetch.class, step(new ReceiveEvent.Came(frame(2))));
        step(new ReceiveEvent.Tick(0));

        nowNanos += 3 * HEARTBEAT;

        assertThat(step(new ReceiveEvent.Came(frame(3)))).noneMatch(Resync.class::isInstance);
        assertThat(step(new ReceiveEvent.Fetched(fetch, List.of(frame(1)))))
                .filteredOn(Deliver.class::isInstance)
                .hasSize(3);
    }

    private List<ReceiveEffect> step(ReceiveEvent event) {
        return engine.step(event, nowNanos);
    }

    private static Frame frame(long sequence) {
        return new Frame(PEER, BOOT, EventBatch.of(sequence, List.of()), new byte[10]);
    }

    private static <T extends ReceiveEffect> T first(Class<T> kind, List<ReceiveEffect> effects) {
        return effects.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }
}
