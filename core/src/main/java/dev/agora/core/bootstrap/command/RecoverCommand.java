package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.TextTable;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agora cluster recover}. */
@Command(
        name = "recover",
        description =
                "For a cluster whose majority of voters cannot come back, or two clusters that met. Lists what each node in sight holds; with"
                        + " --use the cluster goes on from the data of that node. The other nodes keep theirs aside, join, and import what only they"
                        + " have.")
final class RecoverCommand extends NodeCommand implements Runnable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Option(names = "--use", paramLabel = "NODE", description = "Id of the node whose data is kept.")
    private String chosen = "";

    @Override
    public void run() {
        if (chosen.isEmpty()) {
            node.call("x:Recovery/get", RecoverCommand::table);
            return;
        }
        var _ = node.call(
                "x:Recovery/choose",
                NodeOptions.noArguments().put("node", chosen),
                LIMIT,
                done -> "the cluster goes on from the data of node "
                        + done.path("node").asText() + "\n");
    }

    private static String table(JsonNode nodes) {
        TextTable table = new TextTable(
                "NODE", "STATE", "GENERATION", "TERM", "INDEX", "ACCOUNTS MADE", "LAST CHANGE", "CLUSTER");
        for (JsonNode node : nodes) {
            table.row(
                    node.path("node").asText(),
                    node.path("state").asText(),
                    node.path("generation").asText(),
                    node.path("term").asText(),
                    node.path("index").asText(),
                    node.path("accounts").asText("unknown"),
                    node.path("lastChange").asText("unknown"),
                    node.path("cluster").asText("none"));
        }
        return table.text()
                + "\nThe highest GENERATION holds most, then the highest TERM, then the highest INDEX; beside a node that leads alone, compare only INDEX."
                + " Choose by 'agora cluster recover --use NODE'.\n";
    }
}
