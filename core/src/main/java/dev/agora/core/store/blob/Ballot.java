package dev.agora.core.store.blob;

import java.util.concurrent.CountDownLatch;

/**
 * Counts the nodes that stored a blob or failed to, until enough have stored it or too many have failed. Safe for all
 * threads.
 */
final class Ballot {
    private final int needed;
    private final CountDownLatch decided = new CountDownLatch(1);
    private int open;
    private int stored;

    /** {@code voters} are asked and {@code needed} must have it. */
    Ballot(int voters, int needed) {
        this.open = voters;
        this.needed = needed;
    }

    synchronized void answered(boolean hasIt) {
        open--;
        stored += hasIt ? 1 : 0;
        if (isWon() || stored + open < needed) {
            decided.countDown();
        }
    }

    synchronized boolean isWon() {
        return stored >= needed;
    }

    /** Waits for the end; whether enough have it. Every voter asked must answer in bounded time. */
    boolean await() throws InterruptedException {
        decided.await();
        return isWon();
    }
}
