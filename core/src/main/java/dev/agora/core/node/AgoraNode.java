package dev.agora.core.node;

import dev.agora.core.runtime.Closing;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that runs in this process. Safe for all threads. */
public final class AgoraNode implements RunningNode {
    private static final Logger log = LoggerFactory.getLogger(AgoraNode.class);

    private final Closing closing;
    private final AtomicBoolean isToStartAgain = new AtomicBoolean();
    private final AtomicBoolean isRemoved = new AtomicBoolean();
    private final AtomicBoolean hasOpened = new AtomicBoolean();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();

    AgoraNode(Closing closing) {
        this.closing = closing;
    }

    /** Returns when the node has stopped or wants to. */
    @Override
    public void awaitStop() throws InterruptedException {
        stopped.await();
    }

    @Override
    public Optional<String> failure() {
        return Optional.ofNullable(failure.get());
    }

    @Override
    public boolean isRemoved() {
        return isRemoved.get();
    }

    /** Notes that it lets clients in from now on; false when it did already. */
    boolean opens() {
        return hasOpened.compareAndSet(false, true);
    }

    /** Whether it has been in touch with its cluster since it started. Until then its rows may be of any age. */
    boolean hasOpened() {
        return hasOpened.get();
    }

    void markRemoved() {
        isRemoved.set(true);
    }

    @Override
    public boolean isToStartAgain() {
        return isToStartAgain.get();
    }

    /** Lets {@link #awaitStop()} return, so that the node is closed and started again. Never blocks. */
    void startsAgain(String why) {
        log.warn("the node starts again: {}", why);
        isToStartAgain.set(true);
        stopped.countDown();
    }

    /** Lets {@link #awaitStop()} return because somebody asked the node to end. Never blocks. */
    void ends() {
        stopped.countDown();
    }

    /** Lets {@link #awaitStop()} return, so that whoever waits closes the node. Never blocks. */
    void wantsToStop(String why) {
        failure.compareAndSet(null, why);
        stopped.countDown();
    }

    /** Stops the node: hands leadership over, tells the others, closes all parts. A second caller waits for the first. */
    @Override
    public void close() {
        closing.close();
        stopped.countDown();
    }
}
