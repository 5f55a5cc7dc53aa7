package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code agora account app-password add|list|remove}. */
@Command(
        name = "app-password",
        description = "Makes, lists and removes app passwords: one for each device, good for mail alone.")
final class AppPasswordCommand extends CommandGroup {
    @Command(name = "add", description = "Makes an app password and prints it. It is not shown again.")
    void add(
            @Mixin OnAccount account,
            @Parameters(index = "1", paramLabel = "NAME", description = "what it is for, such as phone") String name) {
        account.call(
                "x:AppPassword/add",
                NodeOptions.noArguments().put("name", name),
                result -> result.path("password").asText() + "\n");
    }

    @Command(name = "list", description = "Lists the app passwords of an account.")
    void list(@Mixin OnAccount account) {
        account.call("x:AppPassword/get", result -> table(account.address, result));
    }

    private static String table(String address, JsonNode result) {
        TextTable table = new TextTable("NAME", "MADE");
        for (JsonNode one : result) {
            table.row(one.path("name").asText(), one.path("created").asText());
        }
        return result.isEmpty() ? address + " has no app passwords\n" : table.text();
    }

    @Command(name = "remove", description = "Removes an app password; its sessions end on all nodes.")
    void remove(
            @Mixin OnAccount account,
            @Parameters(index = "1", paramLabel = "NAME", description = "its name in the list") String name) {
        account.call(
                "x:AppPassword/remove",
                NodeOptions.noArguments().put("name", name),
                _ -> "removed the app password '" + name + "' of " + account.address + "\n");
    }
}
