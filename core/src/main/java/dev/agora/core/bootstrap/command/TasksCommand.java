package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.TextTable;
import picocli.CommandLine.Command;

/** {@code agora cluster tasks}. */
@Command(
        name = "tasks",
        description =
                "Shows what the cluster does by itself: which node does it, when it ran last, how long that took, and how it ended.")
final class TasksCommand extends NodeCommand implements Runnable {
    @Override
    public void run() {
        node.call("x:Task/get", TasksCommand::table);
    }

    static String table(JsonNode answer) {
        TextTable table = new TextTable("TASK", "NODE", "LAST RUN", "TOOK", "ENDED");
        for (JsonNode task : answer) {
            JsonNode run = task.path("lastRun");
            table.row(
                    task.path("task").asText(),
                    task.path("candidates").isEmpty()
                            ? "none alive"
                            : task.path("node").asText("-"),
                    run.path("began").asText("not yet"),
                    run.has("tookMillis") ? run.path("tookMillis").asText() + " ms" : "-",
                    run.path("state").asText("-")
                            + (run.has("words") ? ": " + run.path("words").asText() : ""));
        }
        return table.text();
    }
}
