package dev.agora.core.raft.log;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes one thread of Ratis, also when that thread only waits a moment later. Ratis' own signal is lost then, and an entry lies until that wait times out. Safe for all threads.
 */
public class KeptSignal extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    /** @param name shown in Ratis' log */
    public KeptSignal(Object name) {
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
