package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.TextTable;
import dev.agora.core.config.keys.Quantities;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora address block|unblock|list}. */
@Command(name = "address", description = "Keeps addresses out of the mail listeners of all nodes.")
final class AddressCommand extends CommandGroup {
    private static String until(JsonNode block) {
        String until = block.path("until").asText("");
        return "until " + (until.isEmpty() ? "it is lifted" : until);
    }

    @Command(
            name = "block",
            description =
                    "Blocks an address or a range: it is refused on all nodes, and its open connections are closed.")
    void block(
            @Mixin NodeOptions node,
            @Parameters(
                            paramLabel = "ADDRESS",
                            description = "An address or a range such as 192.0.2.0/24 or 2001:db8::/64.")
                    String address,
            @Option(
                            names = "--for",
                            paramLabel = "TIME",
                            defaultValue = "",
                            description = "How long, such as 30m or 1h; without it until it is lifted.")
                    String time,
            @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "Why, for people.")
                    String reason) {
        ObjectNode arguments = NodeOptions.noArguments().put("address", address).put("reason", reason);
        if (!time.isEmpty()) {
            arguments.put("forMillis", millis(time));
        }
        node.call(
                "x:BlockedAddress/block",
                arguments,
                result -> "blocked " + result.path("address").asText() + " " + until(result) + "\n" + notes(result));
    }

    private static long millis(String time) {
        long millis = Quantities.millis(time).orElse(0L);
        // Settings take a bare number for milliseconds, which nobody means here.
        if (millis <= 0 || time.strip().matches("\\d+")) {
            throw new CommandFailure(
                    "--for '" + time + "' is no time: give one such as 90s, 30m, 1h or 7d", ExitCode.USAGE);
        }
        return millis;
    }

    private static String notes(JsonNode result) {
        return StatusText.notes(result)
                + (result.path("stored").asBoolean()
                        ? ""
                        : "not stored yet, for the log took nothing: this node tries again until it does\n");
    }

    @Command(name = "unblock", description = "Lifts a block on all nodes.")
    void unblock(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ADDRESS", description = "The address or range as 'agora address list' shows it.")
                    String address) {
        node.call(
                "x:BlockedAddress/unblock",
                NodeOptions.noArguments().put("address", address),
                result -> "lifted the block of " + result.path("address").asText() + "\n" + notes(result));
    }

    @Command(name = "list", description = "Lists the blocks in force.")
    void list(
            @Mixin NodeOptions node,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description =
                                    "Only those whose range or reason has this text, or whose range has this address.")
                    String text) {
        node.list("x:BlockedAddress/get", NodeOptions.noArguments().put("text", text), AddressCommand::table);
    }

    private static String table(JsonNode result) {
        TextTable table = new TextTable("ADDRESS", "END", "STORED", "REASON");
        for (JsonNode block : result) {
            table.row(
                    block.path("address").asText(),
                    until(block),
                    block.path("stored").asBoolean() ? "yes" : "not yet",
                    block.path("reason").asText());
        }
        return table.text();
    }
}
