package dev.agora.core.role;

import dev.agora.core.model.NodeId;
import dev.agora.core.store.row.StoredTask;
import java.util.List;
import java.util.Optional;

/**
 * A task's stored row, and the nodes that may run it.
 *
 * @param candidates live nodes that may run it
 * @param row who runs it, and how the last run went; empty before the first claim
 */
public record TaskStatus(TaskName name, List<NodeId> candidates, Optional<StoredTask> row) {
    /** Copies the list. */
    public TaskStatus {
        candidates = List.copyOf(candidates);
    }
}
