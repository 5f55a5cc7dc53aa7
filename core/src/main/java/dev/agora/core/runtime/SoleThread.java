package dev.agora.core.runtime;

import java.util.concurrent.atomic.AtomicBoolean;

/** Runs blocking work on a virtual thread, and begins no more while that runs. For lanes, which must not block. Safe for all threads. */
public final class SoleThread {
    private final String name;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    /** Its threads bear that name. */
    public SoleThread(String name) {
        this.name = name;
    }

    /** Begins the work, which sees what the work before it wrote. False, and nothing is done, while that still runs. */
    public boolean start(Runnable work) {
        if (isBusy.getAndSet(true)) {
            return false;
        }
        Thread.ofVirtual().name(name).start(() -> {
            try {
                work.run();
            } finally {
                isBusy.set(false);
            }
        });
        return true;
    }
}
