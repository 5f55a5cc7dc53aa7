package dev.agora.core.node.replica;

import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.ClusterBus;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Causes a Resync after each change that may commit without an event, because its node stopped waiting or died. A front
 * end has no log that would tell it. The Resync waits until a leader has confirmed what is committed; before that a
 * front end might compare with a replica that lacks the change. Safe for all threads; waits on a lane of its own.
 */
public final class UntoldChanges implements BusListener, AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Lane lane = new Lane("untold-changes");
    private final NodeId self;
    private final BooleanSupplier catchUp;
    private final Runnable resyncHere;
    private final Runnable resyncElsewhere;

    /** The Resyncs that wait for a leader. */
    private final Set<Runnable> owed = ConcurrentHashMap.newKeySet();

    /** @param catchUp blocks, and tells whether this node shows all that the cluster has committed */
    UntoldChanges(NodeId self, BooleanSupplier catchUp, Runnable resyncHere, Runnable resyncElsewhere) {
        this.self = self;
        this.catchUp = catchUp;
        this.resyncHere = resyncHere;
        this.resyncElsewhere = resyncElsewhere;
    }

    /** Watches the writes of this node, and on a front end the Resyncs too. The result is the caller's to close. */
    public static UntoldChanges start(Replication replication, OperationWriter writer, ClusterBus bus) {
        UntoldChanges untold = new UntoldChanges(
                replication.node(),
                writer::catchUp,
                () -> bus.truthReplaced("a change may have committed without an event"),
                bus::omitEvent);
        writer.onUnknown(untold::outcomeIsUnknown);
        if (replication.rows().remote().isPresent()) {
            bus.listen(untold);
        }
        return untold;
    }

    /** This node has given up a write that may commit all the same. */
    void outcomeIsUnknown() {
        owe(resyncElsewhere);
        owe(resyncHere);
    }

    @Override
    public void event(EventPlace place, ClusterEvent event) {
        // What is told needs no Resync.
    }

    @Override
    public void resync(NodeId origin, String reason) {
        // Several come to one comparison, below.
    }

    @Override
    public void reread(long generation, SortedSet<NodeId> origins) {
        if (!origins.equals(Set.of(self))) {
            owe(resyncHere);
        }
    }

    /** The pause also lets an operation reach the log that was still on its way to the leader. */
    private void owe(Runnable resync) {
        if (owed.add(resync)) {
            var _ = lane.after(PAUSE, () -> pay(resync));
        }
    }

    private void pay(Runnable resync) {
        owed.remove(resync); // A change that comes from now on needs a later confirmation.
        if (catchUp.getAsBoolean()) {
            resync.run();
        } else {
            owe(resync);
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
