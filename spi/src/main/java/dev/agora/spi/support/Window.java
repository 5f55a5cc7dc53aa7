package dev.agora.spi.support;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds each payload from {@link #publish} until the backend acknowledges it, oldest first. Bounded in number and
 * bytes. Refuses payloads while there is no link. Safe for all threads; stages complete outside its locks.
 *
 * @since 1.2
 */
public final class Window {
    /** Bytes under way at most. */
    public static final long MAX_BYTES = 64L * 1024 * 1024;

    /** A send that takes longer is stuck. */
    private static final Duration SEND_PATIENCE = Duration.ofSeconds(1);

    /** One payload under way, and the stage that its publisher holds; equal to itself only. */
    public final class Place {
        private final Payload payload;
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        private Place(Payload payload) {
            this.payload = payload;
        }

        /** What is to be sent. */
        public Payload payload() {
            return payload;
        }

        /** The backend took it. */
        public void taken() {
            end(this, null);
        }

        /** The backend did not take it. */
        public void refused(CoordinatorException why) {
            end(this, why);
        }
    }

    /** Held while a payload is sent, and taken before this. An answer does not need it, because a client may send and answer under one lock of its own. */
    private final ReentrantLock sending = new ReentrantLock();

    private final int bound;
    private final Set<Place> underWay = new LinkedHashSet<>(); // guarded by this
    private volatile int lastSize; // published to who asks for readings
    private long bytes; // guarded by this
    private boolean woken; // guarded by this
    private @Nullable CoordinatorException shut; // guarded by this; null while there is a link

    /** Of at most {@code bound} payloads; shut until {@link #open}. */
    public Window(int bound) {
        this.bound = bound;
        this.shut = CoordinatorException.passing("NOT_CONNECTED", "not connected yet; publish again later");
    }

    /**
     * Takes a payload and has it sent; never blocks unless {@code send} does.
     *
     * @param send called for one payload at a time, so that the backend gets them in the order of their places, and without the interrupt flag,
     *     which some clients take for an order to give up; what it throws refuses the payload
     * @return fails with kind TRANSIENT when the window is full
     */
    public CompletionStage<Void> publish(Payload payload, Consumer<Place> send) {
        Place place = new Place(payload);
        boolean interrupted = Thread.interrupted();
        try {
            enterAndSend(place, send);
        } catch (CoordinatorException refused) {
            place.refused(refused);
        } catch (RuntimeException | Error fault) {
            place.refused(new CoordinatorException(
                    Kind.BUG, "PUBLISH_FAULT", "publishing failed by a fault of the program, " + fault, fault));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return place.done.minimalCompletionStage();
    }

    private void enterAndSend(Place place, Consumer<Place> send) {
        sending.lock();
        try {
            enter(place);
            send.accept(place);
        } catch (RuntimeException | Error unsent) {
            // Before a link can count it: the answer to that count would end a payload that the backend has not taken.
            leave(place);
            throw unsent;
        } finally {
            sending.unlock();
        }
    }

    private synchronized void enter(Place place) {
        if (shut != null) {
            throw again(shut);
        }
        if (underWay.size() >= bound || bytes + place.payload.size() > MAX_BYTES) {
            throw CoordinatorException.passing(
                    "WINDOW_FULL",
                    underWay.size() + " payloads of " + bytes + " bytes wait for the backend's answer, at most " + bound
                            + " and " + MAX_BYTES + " may; publish again later");
        }
        underWay.add(place);
        lastSize = underWay.size();
        bytes += place.payload.size();
        if (underWay.size() == 1) {
            notifyAll();
        }
    }

    /** How many are under way. Waits for one that is being sent. */
    public int size() {
        sending.lock();
        try {
            return lastSize;
        } finally {
            sending.unlock();
        }
    }

    /** As {@link #size}, but without the lock, which a client that is stuck in a send holds. */
    int lastSize() {
        return lastSize;
    }

    /** Waits until a payload is under way, {@link #wake} is called, or the time is over; returns how many are under way. */
    public int await(Duration atMost) throws InterruptedException {
        awaitAny(atMost);
        return size();
    }

    private synchronized void awaitAny(Duration atMost) throws InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        for (long left = atMost.toNanos();
                underWay.isEmpty() && !woken && left > 0;
                left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        woken = false;
    }

    /** Ends a wait, the present one or the next. */
    public synchronized void wake() {
        woken = true;
        notifyAll();
    }

    /**
     * The backend took the oldest {@code count}, or with a reason took none of them. For {@link Link#tend} alone: an answer that a client's own thread tells late
     * belongs to a link that is lost, and would end payloads of the next one; there {@link Place#taken} is right.
     */
    public void answered(int count, @Nullable CoordinatorException refusal) {
        List<Place> oldest = new ArrayList<>();
        synchronized (this) {
            Iterator<Place> each = underWay.iterator();
            while (each.hasNext() && oldest.size() < count) {
                oldest.add(each.next());
            }
        }
        oldest.forEach(place -> end(place, refusal));
    }

    /** There is a link: payloads are taken from now on. */
    public synchronized void open() {
        shut = null;
        woken = false;
    }

    /**
     * Refuses all that are under way, and all that come until there is a link again. Waits for one that is being sent, but for a second at most: only
     * closing its link ends a send that is stuck.
     */
    public void shut(CoordinatorException why) {
        synchronized (this) {
            shut = why;
        }
        awaitSend();
        answered(Integer.MAX_VALUE, why);
        wake();
    }

    private void awaitSend() {
        boolean interrupted = Thread.interrupted();
        try {
            if (sending.tryLock(SEND_PATIENCE.toNanos(), TimeUnit.NANOSECONDS)) {
                sending.unlock();
            }
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void leave(Place place) {
        if (underWay.remove(place)) {
            lastSize = underWay.size();
            bytes -= place.payload.size();
        }
    }

    private void end(Place place, @Nullable CoordinatorException refusal) {
        leave(place);
        if (refusal == null) {
            place.done.complete(null);
        } else {
            place.done.completeExceptionally(refusal);
        }
    }

    /** The same with the publisher's stack. */
    private static CoordinatorException again(CoordinatorException why) {
        return new CoordinatorException(why.kind(), why.code(), why.getMessage());
    }
}
