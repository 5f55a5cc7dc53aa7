package dev.agora.core.bus;

import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.SoleTask;
import dev.agora.spi.Payload;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Queues received payloads for the bus lane, bounded in number and bytes. A payload beyond a bound is dropped, and the
 * lane is told to look for missing frames once it has worked off the queue. While the lane is idle, the coordinator's
 * thread handles the payload itself. Safe for all threads; never waits for another thread.
 */
final class Inbox {
    private final Lane lane;
    private final int maxPayloads;
    private final long maxBytes;
    private final Consumer<byte[]> taker;
    private final SoleTask onDrop;
    private final BusCounters counters;
    private final AtomicLong payloads = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();

    /** @param onDrop told on the lane, once for all payloads dropped since it was told before */
    Inbox(Lane lane, int maxPayloads, long maxBytes, Consumer<byte[]> taker, Runnable onDrop, BusCounters counters) {
        this.lane = lane;
        this.maxPayloads = maxPayloads;
        this.maxBytes = maxBytes;
        this.taker = taker;
        this.onDrop = new SoleTask(lane, onDrop);
        this.counters = counters;
    }

    /** Takes a payload, or drops it. */
    void offer(Payload payload) {
        int size = payload.size();
        long waiting = payloads.incrementAndGet();
        long waitingBytes = bytes.addAndGet(size);
        if (waiting > maxPayloads || waitingBytes > maxBytes) {
            left(size);
            counters.count(BusCounter.DROPPED);
            onDrop.plan();
            return;
        }
        lane.runHereOrExecute(() -> {
            left(size);
            taker.accept(payload.toByteArray());
        });
    }

    private void left(int size) {
        payloads.decrementAndGet();
        bytes.addAndGet(-size);
    }
}
