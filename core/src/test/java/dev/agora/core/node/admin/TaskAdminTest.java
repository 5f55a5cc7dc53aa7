package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.role.TaskName;
import dev.agora.core.role.TaskStatus;
import dev.agora.core.store.row.StoredTask;
import dev.agora.core.store.row.StoredTask.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an operator reads of the cluster's tasks. */
class TaskAdminTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void tellsWhoRunsATaskAndHowItsLastRunEnded() {
        StoredTask running = StoredTask.claimed(
                        "purge.stores", Optional.empty(), new NodeId(2), new BootId(0, 1), START)
                .reported(Optional.empty(), START.plusSeconds(1));
        StoredTask done = running.reported(Optional.of(new Outcome(false, "3 removed")), START.plusSeconds(4));

        assertThat(json(new TaskStatus(TaskName.PURGE_STORES, List.of(new NodeId(2)), Optional.of(done))))
                .isEqualTo(
                        "[{\"task\":\"purge.stores\",\"candidates\":[2],\"node\":2,\"since\":\"2026-01-01T00:00:00Z\","
                                + "\"lastRun\":{\"began\":\"2026-01-01T00:00:01Z\",\"state\":\"done\",\"tookMillis\":3000,"
                                + "\"words\":\"3 removed\"}}]");
        assertThat(json(new TaskStatus(TaskName.PURGE_STORES, List.of(), Optional.of(running))))
                .contains("\"candidates\":[]", "\"state\":\"running\"");
        assertThat(json(new TaskStatus(TaskName.ACME_RENEW, List.of(), Optional.empty())))
                .isEqualTo("[{\"task\":\"acme.renew\",\"candidates\":[]}]");
    }

    private static String json(TaskStatus status) {
        return new TaskAdmin(() -> List.of(status)).get(NullNode.getInstance()).toString();
    }
}
