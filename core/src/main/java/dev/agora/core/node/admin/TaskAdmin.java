package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.role.TaskStatus;
import dev.agora.core.store.row.StoredTask;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** {@code x:Task/get}: who runs which task, since when, and how its last run went. Safe for all threads. */
record TaskAdmin(Supplier<List<TaskStatus>> tasks) {
    JsonNode get(JsonNode arguments) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (TaskStatus status : tasks.get()) {
            ObjectNode task = list.addObject().put("task", status.name().toString());
            ArrayNode candidates = task.putArray("candidates");
            status.candidates().forEach(node -> candidates.add(node.value()));
            status.row().ifPresent(row -> {
                task.put("node", row.node().value());
                task.put("since", row.since().toString());
                row.run().ifPresent(run -> write(run, task.putObject("lastRun")));
            });
        }
        return list;
    }

    private static void write(StoredTask.Run run, ObjectNode last) {
        last.put("began", run.began().toString());
        last.put("state", "running");
        run.end().ifPresent(end -> {
            last.put("tookMillis", Duration.between(run.began(), end.at()).toMillis());
            last.put("state", end.outcome().isFailed() ? "failed" : "done");
            last.put("words", end.outcome().words());
        });
    }
}
