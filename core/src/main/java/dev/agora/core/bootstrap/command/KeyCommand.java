package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.TextTable;
import dev.agora.core.config.EditedFile;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyFingerprint;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora cluster key generate|list|add|use|remove}. */
@Command(
        name = "key",
        description = {
            "Makes cluster keys, and changes the key of the running cluster:",
            "  agora cluster key generate > new.key   makes one; 'umask 077' first",
            "  agora cluster key add new.key          on each node; it never travels between them",
            "  agora cluster key use FINGERPRINT      all nodes seal with it",
            "  agora cluster key remove FINGERPRINT   of the old one: who has only that is shut out"
        })
final class KeyCommand extends CommandGroup {
    private static final int MOST_BYTES = 1024;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static String nodes(JsonNode nodes) {
        return nodes.isEmpty() ? "-" : StatusText.list(nodes);
    }

    @Command(name = "generate", description = "Prints a new cluster key of 256 random bits.")
    void generate(@Option(names = "--json", description = "Print JSON.") boolean isJson) {
        String key = ClusterKey.generate(RandomSource.secure().bytes(ClusterKey.BYTES));
        print((isJson ? NodeOptions.noArguments().put("key", key) : key) + "\n");
    }

    @Command(
            name = "list",
            description = "Lists the keys by their fingerprints, and which nodes seal with them, have or lack them.")
    void list(@Mixin NodeOptions node) {
        node.call("x:ClusterKey/get", KeyCommand::table);
    }

    private static String table(JsonNode keys) {
        TextTable table = new TextTable("KEY", "STATE", "NODES SEAL WITH IT", "HAVE IT", "LACK IT");
        for (JsonNode key : keys) {
            table.row(
                    key.path("fingerprint").asText(),
                    key.path("state").asText(),
                    nodes(key.path("sealing")),
                    nodes(key.path("having")),
                    nodes(key.path("lacking")));
        }
        return table.text() + note(keys);
    }

    /** The next step of a change that has not ended. */
    private static String note(JsonNode keys) {
        String configured = keys.valueStream()
                .filter(key -> key.path("configured").asBoolean())
                .map(key -> key.path("state").asText())
                .findFirst()
                .orElse("");
        String settings = switch (configured) {
            case "in use" -> "";
            case "not in use yet" ->
                "note: cluster.key in this node's settings is not in use yet: 'agora cluster key use' changes to it\n";
            default ->
                "note: cluster.key in this node's settings is not the key in use. Put that one there: without its data"
                        + " directory the node could not join again\n";
        };
        boolean isOldAccepted =
                keys.valueStream().anyMatch(key -> key.path("state").asText().equals("accepted"));
        return settings
                + (isOldAccepted
                        ? "note: whoever has an earlier key is let in until 'agora cluster key remove'\n"
                        : "");
    }

    @Command(
            name = "add",
            description =
                    "Gives this node a new key, beside the one in use. To be run on each node: a key that nodes told each other could be read by"
                            + " whoever has the present one.")
    void add(
            @Mixin NodeOptions node,
            @Parameters(
                            paramLabel = "FILE",
                            description =
                                    "File with the key, - for standard input. The key itself is no argument: every user of the machine could read it.")
                    String file) {
        ObjectNode arguments = NodeOptions.noArguments().put("key", read(file));
        node.call("x:ClusterKey/add", arguments, KeyCommand::added);
    }

    private String read(String file) {
        try (InputStream input = file.equals("-")
                ? environment().in()
                : Files.newInputStream(environment().workingDirectory().resolve(file))) {
            byte[] key = input.readNBytes(MOST_BYTES + 1);
            if (key.length > MOST_BYTES) {
                throw new CommandFailure("a key has at most " + MOST_BYTES + " bytes", ExitCode.USAGE);
            }
            return EditedFile.text(key).strip();
        } catch (EditedFile.NotUtf8Exception other) {
            throw new CommandFailure("the key cannot be read: " + other.getMessage(), ExitCode.USAGE);
        } catch (IOException | InvalidPathException unreadable) {
            // Without its name: it may be the key itself.
            throw new CommandFailure(
                    "the file of the key cannot be read ("
                            + unreadable.getClass().getSimpleName()
                            + "); '(umask 077; agora cluster key generate > new.key)' makes one",
                    ExitCode.USAGE);
        }
    }

    private static String added(JsonNode key) {
        String fingerprint = key.path("fingerprint").asText();
        return key.path("lacking").isEmpty()
                ? "all nodes have key " + fingerprint + " now; 'agora cluster key use " + fingerprint
                        + "' has them seal with it\n"
                : "this node has key " + fingerprint + " now; add it on these too: " + nodes(key.path("lacking"))
                        + "\n";
    }

    @Command(
            name = "use",
            description =
                    "Has all nodes seal with a key. Refused while a node lacks it, or no majority of the voters runs with it. The exit code is 4 when a running node has not followed.")
    int use(@Mixin NodeOptions node, @Mixin OnKey named) {
        return change(node, "x:ClusterKey/use", named, KeyCommand::used);
    }

    private static String used(JsonNode key) {
        return "key " + key.path("fingerprint").asText() + " is in use on " + nodes(key.path("sealing"))
                + (key.path("unconfirmed").isEmpty()
                        ? ". Remove the old one now, then put this one into the settings of all nodes as cluster.key\n"
                        : ", and not yet on " + nodes(key.path("unconfirmed"))
                                + ". Look at 'agora cluster explain', and run this command again\n");
    }

    @Command(
            name = "remove",
            description =
                    "Removes a key that is not in use: nodes that have no other one are shut out, and tokens of that time end. Refused while a node"
                            + " lacks the key in use. The exit code is 4 when a node has not confirmed.")
    int remove(@Mixin NodeOptions node, @Mixin OnKey named) {
        return change(node, "x:ClusterKey/remove", named, KeyCommand::removed);
    }

    private static int change(NodeOptions node, String method, OnKey named, Function<JsonNode, String> words) {
        JsonNode result =
                node.call(method, named.arguments(), LIMIT, key -> words.apply(key) + warning(key) + notCutOff(key));
        boolean isDone = result.path("unconfirmed").isEmpty()
                && !result.path("groupUnknown").asBoolean();
        return isDone ? ExitCode.OK : ExitCode.TROUBLE;
    }

    private static String removed(JsonNode key) {
        String fingerprint = key.path("fingerprint").asText();
        if (key.path("groupUnknown").asBoolean()) {
            return "key " + fingerprint
                    + " is removed here, but this node does not know the others now, and they may accept it."
                    + " Run this command again once it has joined, or run it on each of them\n";
        }
        if (!key.path("unconfirmed").isEmpty()) {
            return "key " + fingerprint + " is removed here, but these nodes have not confirmed it: "
                    + nodes(key.path("unconfirmed"))
                    + ". Run this command again once they are in reach, or run it on each of them\n";
        }
        return key.path("having").isEmpty()
                ? "key " + fingerprint + " is removed: whoever has only that one is shut out\n"
                : "key " + fingerprint + " is removed here; these still have it: " + nodes(key.path("having")) + "\n";
    }

    private static String warning(JsonNode key) {
        return key.has("warning")
                ? "warning: " + key.path("warning").asText()
                        + ". Give the key to more of them, or see 'agora cluster recover'\n"
                : "";
    }

    private static String notCutOff(JsonNode key) {
        return key.path("notCutOff").isEmpty()
                ? ""
                : "warning: these nodes are not cut off, for they have the key in use: "
                        + nodes(key.path("notCutOff"))
                        + ". To shut them out, change the key once more and do not give it to them\n";
    }

    /** Names one key, and the nodes that may be left out. */
    static final class OnKey {
        @Parameters(paramLabel = "FINGERPRINT", description = "The key, as 'agora cluster key list' shows it.")
        private String fingerprint = "";

        @Option(
                names = "--except",
                paramLabel = "NODE",
                split = ",",
                description = "A node that may lack the key and so be cut off, such as a stolen one.")
        private List<String> except = new ArrayList<>();

        @Option(
                names = "--force",
                description =
                        "Cuts off all nodes that lack the key, such as those that a thief invents; also the majority of the voters.")
        private boolean force;

        ObjectNode arguments() {
            ObjectNode arguments = NodeOptions.noArguments().put("fingerprint", parsed().toString());
            ArrayNode nodes = arguments.putArray("except");
            except.forEach(nodes::add);
            return force ? arguments.put("force", true) : arguments;
        }

        /** Before it is sent, so that a slip is an error of usage. */
        private KeyFingerprint parsed() {
            try {
                return KeyFingerprint.parse(fingerprint);
            } catch (IllegalArgumentException malformed) {
                throw new CommandFailure(String.valueOf(malformed.getMessage()), ExitCode.USAGE);
            }
        }
    }
}
