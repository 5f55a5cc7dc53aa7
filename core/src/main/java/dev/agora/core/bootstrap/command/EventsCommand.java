package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code agora events tail}. */
@Command(name = "events", description = "Shows the events between the nodes.")
final class EventsCommand extends CommandGroup {
    /** No event may come for days. */
    private static final Duration LIMIT = Duration.ofDays(3650);

    @Command(
            name = "tail",
            description = "Shows the events that the node receives and publishes, decoded, until it is interrupted.")
    void tail(@Mixin NodeOptions node) {
        if (!node.isJson()) {
            print(line("TIME", "NODE", "NUMBER", "AGE", "EVENT") + "\n");
        }
        var _ = node.stream(
                "x:Event/tail",
                NodeOptions.noArguments(),
                LIMIT,
                item -> print(node.isJson() ? item + "\n" : words(item)));
    }

    private static String words(JsonNode item) {
        return line(
                        item.path("at").asText(),
                        item.path("origin").asText(),
                        item.path("sequence").asText("-"),
                        item.has("ageMillis") ? item.path("ageMillis").asText() + " ms" : "-",
                        item.path("kind").asText() + "  " + item.path("text").asText())
                + "\n";
    }

    private static String line(String time, String node, String number, String age, String event) {
        return String.format("%-30s %5s %10s %8s  %s", time, node, number, age, event);
    }
}
