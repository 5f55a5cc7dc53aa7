package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Freezes the node that holds a task until another one has taken it over, and wakes it. It must neither take the task back nor run it. */
final class TaskHolderFrozen implements Fault {
    private static final String TASK = "purge.accounts";

    /** Longer than a node waits before it claims a task. */
    private static final Duration AWAKE = Duration.ofSeconds(15);

    @Override
    public String name() {
        return "task-holder-frozen";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public Pattern words() {
        return Pattern.compile("runs task " + Pattern.quote(TASK));
    }

    @Override
    public void strike(Scene scene) throws Exception {
        Patience.await("the task has run", () -> hasRun(task(scene.leader())));
        long held = task(scene.leader()).path("node").asLong();
        NodeProcess holder = scene.nodes().stream()
                .filter(node -> node.status().orElseThrow().path("node").asLong() == held)
                .findFirst()
                .orElseThrow();
        NodeProcess witness = scene.others(holder).getFirst();
        holder.signal("STOP");
        JsonNode taken;
        try {
            scene.mark();
            Patience.await(
                    "another node holds the task",
                    () -> task(witness).path("node").asLong() != held);
            long millis = Duration.ofNanos(Ticker.system().nanos() - scene.markedNanos())
                    .toMillis();
            scene.tell("taken over after " + millis + " ms");
            scene.pause(AWAKE); // The new holder may run it now.
            Patience.await("no run is under way", () -> hasRun(task(witness)));
            taken = task(witness);
        } finally {
            holder.signal("CONT");
        }
        scene.pause(AWAKE);
        scene.awaitCaughtUp(holder);
        for (NodeProcess node : scene.nodes()) {
            JsonNode now = task(node);
            if (List.of("node", "since", "lastRun").stream()
                    .anyMatch(field -> !now.path(field).equals(taken.path(field)))) {
                scene.blame("the task was " + taken + ", and after the waking node " + node.id() + " shows " + now);
            }
        }
    }

    private static boolean hasRun(JsonNode task) {
        return task.path("lastRun").path("state").asText().equals("done");
    }

    private static JsonNode task(NodeProcess node) throws AdminException {
        return node.ask("x:Task/get", JsonNodeFactory.instance.objectNode())
                .valueStream()
                .filter(task -> task.path("task").asText().equals(TASK))
                .findFirst()
                .orElseThrow();
    }
}
