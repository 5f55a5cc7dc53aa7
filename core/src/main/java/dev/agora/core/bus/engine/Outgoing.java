package dev.agora.core.bus.engine;

import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.AuthenticationFailures;
import dev.agora.core.event.ClusterEvent.StateChanged;
import dev.agora.core.event.EventBatch;
import dev.agora.core.event.EventCodec;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Queues the events to be sent, in batches that each fit one frame. Within the last batch, the StateChanged events of
 * one account are merged and the latest position of each type wins. On overflow all waiting events are dropped and one
 * sequence is skipped. Every receiver then finds a gap that nobody can fill, which causes a Resync. Failed logins wait
 * in {@link LoginFailures}; at most one such event ends a batch. Pure; safe for all threads by one lock, held for
 * moments.
 */
public final class Outgoing {
    private final int maxWaiting;
    private final Deque<Collection<ClusterEvent>> full = new ArrayDeque<>();
    /** The last batch: changes by their account, any other event by its place. */
    private Map<Object, ClusterEvent> filling = new LinkedHashMap<>();

    private final LoginFailures failures = new LoginFailures();
    /** Bytes that the last batch has in wire form, at most. */
    private int bytes = EventCodec.HEAD_BYTES;
    /** Events in full batches. */
    private int inFull;

    private long last;

    /** Holds at most {@code maxWaiting} events. */
    public Outgoing(int maxWaiting) {
        this.maxWaiting = maxWaiting;
    }

    /** Last sequence given; 0 before the first. */
    public synchronized long last() {
        return last;
    }

    /** Whether nothing waits. */
    public synchronized boolean isEmpty() {
        return size() == 0 && failures.isEmpty();
    }

    /** Events that wait, without failed logins; those merged into one count as one. */
    synchronized int size() {
        return inFull + filling.size();
    }

    /** Adds an event; false when the bound was reached, or it fits no frame, and all that waited is lost, see the class. */
    public synchronized boolean offer(ClusterEvent event) {
        int more = EventCodec.sizeOf(event);
        if (size() >= maxWaiting || more > EventCodec.MAX_BYTES - EventCodec.HEAD_BYTES) {
            overflow();
            return false;
        }
        if (bytes + more > EventCodec.MAX_BYTES) {
            endBatch();
        }
        if (event instanceof StateChanged changed && filling.get(changed.account()) instanceof StateChanged before) {
            StateChanged both = before.and(changed);
            filling.put(changed.account(), both);
            bytes += EventCodec.sizeOf(both) - EventCodec.sizeOf(before);
        } else {
            filling.put(event instanceof StateChanged changed ? changed.account() : filling.size(), event);
            bytes += more;
        }
        return true;
    }

    /** Leaves a number out, and keeps what waits. */
    public synchronized void skip() {
        last++;
    }

    /** Adds failed logins; returns how many addresses were left out. */
    public synchronized int offerFailures(AuthenticationFailures event) {
        return failures.offer(event);
    }

    /** The next batch, of an epoch and published at a time; empty when nothing waits. */
    public synchronized Optional<EventBatch> drain(long epoch, long publishedMillis) {
        if (isEmpty()) {
            return Optional.empty();
        }
        if (full.isEmpty()) {
            if (bytes < EventCodec.MAX_BYTES - 2 * LoginFailures.MAX_EVENT_BYTES) {
                failures.drain().ifPresent(event -> filling.put(filling.size(), event));
            }
            endBatch();
        }
        Collection<ClusterEvent> events = full.remove();
        inFull -= events.size();
        last++;
        return Optional.of(new EventBatch(last, epoch, List.copyOf(events), 0, publishedMillis));
    }

    private void endBatch() {
        full.add(filling.values());
        inFull += filling.size();
        filling = new LinkedHashMap<>();
        bytes = EventCodec.HEAD_BYTES;
    }

    /** Drops what waits and leaves a number out. */
    private void overflow() {
        endBatch();
        full.clear();
        inFull = 0;
        last++;
    }
}
