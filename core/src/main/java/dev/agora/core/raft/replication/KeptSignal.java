package dev.agora.core.raft.replication;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes one thread of Ratis, also when that thread only waits a moment later. Ratis' own signal is lost then, and an entry lies until the next heartbeat. Safe for all threads.
 */
final class KeptSignal extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    KeptSignal(Object name) {
        super(name);
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
        signals.drainPermits();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return signals.drainPermits() > 0 || signals.tryAcquire(time, unit);
    }

    @Override
    public void signal() {
        signals.release();
    }
}
