package dev.agora.core.wire.net;

import dev.agora.core.runtime.FatalFailures;
import dev.agora.core.runtime.Turns;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.UncaughtFailures;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks one after another on a virtual thread that exists only while there are some. Safe for all threads. */
final class SerialTasks {
    private static final Logger log = LoggerFactory.getLogger(SerialTasks.class);

    private final String name;
    private final Owner owner;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();

    /** The connection of the tasks. One that fails ends it. */
    interface Owner {
        /** Closes at once. */
        void cut();

        /** Has the protocol say goodbye with a reason, and closes. Only the log gets the cause. Called on the thread of the tasks. */
        void turnAway(String reason, String cause);
    }

    SerialTasks(String name, Owner owner) {
        this.name = name;
        this.owner = owner;
    }

    void execute(Runnable task) {
        tasks.add(task);
        if (waiting.getAndIncrement() == 0) {
            Thread.ofVirtual().name(name).start(this::drain);
        }
    }

    private void drain() {
        do {
            Runnable task = tasks.poll();
            if (task != null) {
                guarded(task);
            }
        } while (waiting.decrementAndGet() > 0);
        Turns.leave();
    }

    private void guarded(Runnable task) {
        try {
            task.run();
        } catch (RejectedExecutionException ended) {
            log.debug("{}: the server has closed, a task is dropped", name);
        } catch (UnavailableException away) {
            turnAway("This node cannot reach the mail at the moment: try again", String.valueOf(away.getMessage()));
        } catch (OutOfMemoryError full) { // Of buffers outside the heap: a full heap ends the node.
            FatalFailures.endOn(full);
            log.warn("{}: the connection is closed, there is no memory for what it sends: {}", name, full.getMessage());
            owner.cut();
        } catch (RuntimeException | Error fault) { // Else no later task would run, not even the one that cleans up.
            UncaughtFailures.report(name, fault);
            turnAway("Internal error: see this node's log", fault.getClass().getName());
        }
    }

    private void turnAway(String reason, String cause) {
        try {
            owner.turnAway(reason, cause);
        } catch (RuntimeException failed) {
            log.debug("{}: the connection is cut without a goodbye", name, failed);
            owner.cut();
        }
    }
}
