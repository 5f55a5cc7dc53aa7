package dev.agora.core.node.replica;

import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.ClusterBus;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Causes a Resync after each change that may commit without an event, because its node stopped waiting or died. A front
 * end has no log that would tell it. The Resync waits until a leader has confirmed what is committed; before that a
 * front end might compare with a replica that lacks the change. A node that reaches no leader sends some ahead.
 * Safe for all threads; waits on a lane of its own.
 *
 * <p>A front end may also write and depart before some nodes have heard of it, and these never get its events. All its
 * writes pass a leader, so that node causes the Resync when the front end is gone (ADR 72).
 */
public final class UntoldChanges implements BusListener, AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration LOOK = Duration.ofSeconds(2);

    private final Lane lane = new Lane("untold-changes");
    private final NodeId self;
    private final BooleanSupplier catchUp;
    private final Runnable resyncHere;
    private final Runnable resyncElsewhere;

    /** The Resyncs that wait for a leader. */
    private final Set<Runnable> owed = ConcurrentHashMap.newKeySet();

    /** The nodes that have forwarded writes to this one. */
    private final Set<NodeId> writers = ConcurrentHashMap.newKeySet();

    /** Tries without a leader since the others were last owed a Resync. They get one ahead at the first, second, fourth and so on. */
    private final AtomicLong unconfirmed = new AtomicLong();

    /** @param catchUp blocks, and tells whether this node shows all that the cluster has committed, and what became of the writes that it gave up */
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
                writer::settle,
                () -> bus.truthReplaced("a change may have committed without an event"),
                bus::omitEvent);
        writer.onUnknown(untold::outcomeIsUnknown);
        writer.onForwarded(untold::wrote);
        if (replication.rows().remote().isPresent()) {
            bus.listen(untold);
        } else {
            var _ = untold.lane.every(
                    LOOK, () -> untold.look(replication.membership().view()));
        }
        return untold;
    }

    /** This node has given up a write that may commit all the same. */
    void outcomeIsUnknown() {
        oweOthers();
        owe(resyncHere);
    }

    /** Another node forwards a write to this one. */
    void wrote(NodeId writer) {
        writers.add(writer);
    }

    /** Causes a Resync of the other nodes when a front end that wrote is not live in {@code view}. */
    void look(MembershipView view) {
        if (writers.removeIf(writer -> mayStayUnknown(writer, view))) {
            oweOthers();
        }
    }

    /** Gossip tells every node of a replica, also of a dead one, and of a front end only while it lives. */
    private static boolean mayStayUnknown(NodeId writer, MembershipView view) {
        return view.member(writer)
                .map(member -> !member.hasReplica() && !member.state().isLive())
                .orElse(true);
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
    public void reread(SortedSet<NodeId> origins) {
        if (!origins.equals(Set.of(self))) {
            owe(resyncHere);
        }
    }

    private void oweOthers() {
        unconfirmed.set(0);
        owe(resyncElsewhere);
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
            return;
        }
        // The others may have the leader that this node lacks, and gossip may keep this node alive for them.
        if (resync.equals(resyncElsewhere) && Long.bitCount(unconfirmed.incrementAndGet()) == 1) {
            resync.run();
        }
        owe(resync);
    }

    @Override
    public void close() {
        lane.close();
    }
}
