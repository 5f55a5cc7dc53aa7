package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Function;
import picocli.CommandLine.Parameters;

/** The account that a command is about, and the node to ask. Confined to the command. */
final class OnAccount extends NodeOptions {
    @Parameters(index = "0", paramLabel = "ADDRESS", description = "the account, user@domain")
    String address = "";

    /** Sends a command with the account's address beside its arguments, and prints the result. */
    @Override
    void call(String command, ObjectNode arguments, Function<JsonNode, String> words) {
        super.call(command, arguments.put("address", address), words);
    }
}
