package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminClient;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that locate a running node, and the calls to that node. Confined to the command. */
class NodeOptions {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"--data.path", "--db-path"},
            paramLabel = "DIR",
            description =
                    "Data directory of the node. When absent: that of --config or AGORA_DATA_PATH, else your own that runs below ./data, else the one in /var/lib/agora.")
    private String dataPath = "";

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Settings of the node, which name its data directory.")
    private String config = "";

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private boolean hasPrintedJson;

    /** Sends a command without arguments and prints its result. */
    void call(String command, Function<JsonNode, String> words) {
        call(command, noArguments(), words);
    }

    /** Sends a command and prints its result, as JSON or in words. */
    void call(String command, ObjectNode arguments, Function<JsonNode, String> words) {
        var _ = call(command, arguments, LIMIT, words);
    }

    /** The same for a node that may be silent for {@code limit}; returns the result. */
    JsonNode call(String command, ObjectNode arguments, Duration limit, Function<JsonNode, String> words) {
        JsonNode result = stream(command, arguments, limit, _ -> {});
        // A parser takes one document, and 'account add --admin' makes two calls.
        if (!hasPrintedJson) {
            show(result, words);
        }
        hasPrintedJson = json;
        return result;
    }

    /** Has the node ask all others how they are; prints the status of the cluster, and returns it. */
    JsonNode status(Function<JsonNode, String> words) {
        return call("x:Cluster/get", noArguments().put("fresh", true), LIMIT, words);
    }

    /** Asks for each page of a list, and prints the rows as one array, in JSON or in words. */
    void list(String command, ObjectNode arguments, Function<JsonNode, String> words) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        do {
            JsonNode page = ask(command, arguments);
            // A node of an earlier version gives its certificates as a bare array.
            (page.isArray() ? page : page.path("list")).forEach(rows::add);
            arguments.put("from", page.path("next").textValue());
        } while (arguments.hasNonNull("from"));
        show(rows, words);
    }

    /** Prints a result, as JSON or in words. */
    void show(JsonNode result, Function<JsonNode, String> words) {
        AgoraCommand.of(spec).print(json ? result.toPrettyString() + "\n" : words.apply(result));
    }

    /** The node's result; prints nothing. */
    JsonNode ask(String command, ObjectNode arguments) {
        return stream(command, arguments, LIMIT, _ -> {});
    }

    /**
     * Sends a command, hands on each item as it comes, and returns the result; prints nothing.
     *
     * @param limit how long the node may be silent
     * @throws CommandFailure with the node's reason, or when no node answers
     */
    JsonNode stream(String command, ObjectNode arguments, Duration limit, Consumer<JsonNode> items) {
        try {
            return new AdminClient(path(), limit).stream(command, arguments, items);
        } catch (AdminException refused) {
            throw new CommandFailure(refused.reason());
        }
    }

    /** Begins a command that carries bytes; the caller closes what it gets. */
    PartChannel transfer(String command, ObjectNode arguments) {
        try {
            return new AdminClient(path(), LIMIT).transfer(command, arguments);
        } catch (AdminException nobody) {
            throw new CommandFailure(nobody.reason());
        }
    }

    /** The next part of a transfer. @throws AdminException when the node reports an error instead */
    static JsonNode next(PartChannel parts) throws IOException, AdminException {
        JsonNode part = parts.require();
        return part.has("error") ? AdminClient.result(part) : part;
    }

    /** Whether the operator wants JSON. */
    boolean isJson() {
        return json;
    }

    /** Whether a node was named, or one runs below {@code ./data}. */
    boolean hasNode() {
        if (!dataPath.isEmpty() || !config.isEmpty()) {
            return true;
        }
        try {
            return AdminClient.isRunning(path());
        } catch (CommandFailure none) {
            return false;
        }
    }

    private Path path() {
        return new NodeFinder(AgoraCommand.of(spec).environment()).find(dataPath, config);
    }

    static ObjectNode noArguments() {
        return JsonNodeFactory.instance.objectNode();
    }
}
