package dev.agora.core.store.command;

import dev.agora.core.model.NodeId;
import dev.agora.core.store.row.CoordinatorValue;
import dev.agora.core.store.row.StoredCoordinator;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** A transition of the {@code Coordinator} singleton. It is refused when the row is no longer in the expected state. */
public sealed interface CoordinatorStep {
    /** Longest reason of a node, in characters; a longer one is cut. */
    int MAX_REASON = 400;

    /** Stores the first value; refused when there is one. */
    record First(CoordinatorValue value) implements CoordinatorStep {}

    /**
     * Begins a change, which gets the next epoch.
     *
     * @param seen {@link StoredCoordinator#lastEpoch()} as the asker saw it; refused when another change came between or is under way
     */
    record Prepare(long seen, CoordinatorValue target) implements CoordinatorStep {}

    /** Makes the prepared coordinator the value, once all live nodes have opened it. */
    record Switch(long epoch) implements CoordinatorStep {}

    /** Keeps the old value, because a node could not open the prepared coordinator. The reasons are by node. */
    record Rollback(long epoch, SortedMap<NodeId, String> reasons) implements CoordinatorStep {
        /** Copies the map and cuts long reasons. */
        public Rollback {
            SortedMap<NodeId, String> copy = new TreeMap<>();
            reasons.forEach((node, reason) ->
                    copy.put(node, reason.length() <= MAX_REASON ? reason : reason.substring(0, MAX_REASON)));
            reasons = Collections.unmodifiableSortedMap(copy);
        }
    }

    /** Ends the switch once all live nodes use the new coordinator; nodes then close the old one. */
    record Settle(long epoch) implements CoordinatorStep {}
}
