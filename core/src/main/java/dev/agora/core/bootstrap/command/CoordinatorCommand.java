package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.Colours;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.node.coordinator.CoordinatorListing;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code agora coordinator get|set|test|list}. */
@Command(name = "coordinator", description = "Shows, changes and tries what carries events between the nodes.")
final class CoordinatorCommand extends CommandGroup {
    private static final Duration SET_LIMIT = Duration.ofSeconds(100);
    private static final Duration TEST_LIMIT = Duration.ofMinutes(2);

    @Command(
            name = "get",
            description = "Shows the cluster's coordinator, secrets hidden, and how far each node is with it.")
    void get(@Mixin NodeOptions node) {
        node.call("x:Coordinator/get", CoordinatorText::value);
    }

    @Command(
            name = "set",
            description =
                    "Switches all nodes to another coordinator while they run; rolls back when one cannot open it.")
    int set(@Mixin NodeOptions node, @Mixin CoordinatorValueOptions value) {
        ObjectNode arguments = value.arguments(environment());
        if (arguments.path("type").asText().isEmpty()) {
            throw new CommandFailure("give --type, or --file with an @type", ExitCode.USAGE);
        }
        JsonNode result = node.stream(
                "x:Coordinator/set",
                arguments,
                SET_LIMIT,
                item -> print(node.isJson() ? "" : CoordinatorText.progress(item))); // A parser takes one document.
        print(node.isJson() ? result + "\n" : CoordinatorText.result(result));
        return result.path("outcome").asText().equals("rolled back") ? ExitCode.FAILURE : ExitCode.OK;
    }

    @Command(
            name = "test",
            description =
                    "Connects to a coordinator, publishes a probe and receives it, beside the one in use, and says what is wrong."
                            + " Without --type and --file it tries the cluster's present value.")
    int test(@Mixin NodeOptions node, @Mixin CoordinatorValueOptions value) {
        JsonNode result = node.call(
                "x:Coordinator/test",
                value.arguments(environment()),
                TEST_LIMIT,
                steps -> CoordinatorText.test(steps, Colours.of(environment())));
        return result.path("works").asBoolean() ? ExitCode.OK : ExitCode.FAILURE;
    }

    @Command(
            name = "list",
            description = "Lists the coordinators found in plugins/, with their properties; needs no running node.")
    void list(@Mixin NodeOptions node) {
        if (node.hasNode()) {
            node.call("x:Coordinator/list", CoordinatorText::list);
        } else {
            node.show(CoordinatorListing.json(CoordinatorListing.find(), ""), CoordinatorText::list);
        }
    }
}
