package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agora account app-password add|list|remove}. */
@Command(
        name = "app-password",
        description = "Makes, lists and removes app passwords: one for each device, good for mail alone.",
        subcommands = {AppPasswordCommand.Add.class, AppPasswordCommand.ListAll.class, AppPasswordCommand.Remove.class})
final class AppPasswordCommand extends CommandGroup {
    /** {@code account app-password add}. */
    @Command(name = "add", description = "Makes an app password and prints it. It is not shown again.")
    static final class Add extends NodeCommand implements Runnable {
        @Parameters(index = "0", paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Parameters(index = "1", paramLabel = "NAME", description = "what it is for, such as phone")
        private String name = "";

        @Override
        public void run() {
            node.call(
                    "x:AppPassword/add",
                    NodeOptions.noArguments().put("address", address).put("name", name),
                    result -> result.path("password").asText() + "\n");
        }
    }

    /** {@code account app-password list}. */
    @Command(name = "list", description = "Lists the app passwords of an account.")
    static final class ListAll extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Override
        public void run() {
            node.call("x:AppPassword/get", NodeOptions.noArguments().put("address", address), this::words);
        }

        private String words(JsonNode result) {
            TextTable table = new TextTable("NAME", "MADE");
            for (JsonNode one : result) {
                table.row(one.path("name").asText(), one.path("created").asText());
            }
            return result.isEmpty() ? address + " has no app passwords\n" : table.text();
        }
    }

    /** {@code account app-password remove}. */
    @Command(name = "remove", description = "Removes an app password; its sessions end on all nodes.")
    static final class Remove extends NodeCommand implements Runnable {
        @Parameters(index = "0", paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Parameters(index = "1", paramLabel = "NAME", description = "its name in the list")
        private String name = "";

        @Override
        public void run() {
            node.call(
                    "x:AppPassword/remove",
                    NodeOptions.noArguments().put("address", address).put("name", name),
                    result -> "removed the app password '" + name + "' of " + address + "\n");
        }
    }
}
