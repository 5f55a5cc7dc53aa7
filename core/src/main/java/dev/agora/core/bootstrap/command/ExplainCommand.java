package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.Colours;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agora cluster explain [NODE]}. */
@Command(
        name = "explain",
        description = "Says what is wrong, on which node, and how to mend it: one line for each cause.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            ExitCode.OK + ":nothing is wrong, or only settings differ between nodes",
            ExitCode.FAILURE + ":no node answers",
            ExitCode.USAGE + ":the arguments are wrong",
            ExitCode.TROUBLE + ":something is wrong"
        })
final class ExplainCommand extends NodeCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "Id of a node, as 'agora cluster status' shows it; all when absent.")
    private String only = "";

    @Override
    public Integer call() {
        JsonNode status = node.status(answer -> words(answer, only, Colours.of(environment())));
        return troubles(status, only).isEmpty() ? ExitCode.OK : ExitCode.TROUBLE;
    }

    /** One line for each cause, with all nodes that have it. Settings that differ come first, and count as no trouble: a roll-out must go on. */
    static String words(JsonNode status, String only, Colours colours) {
        Map<String, String> nodes = new LinkedHashMap<>();
        for (JsonNode trouble : troubles(status, only)) {
            String node = "node " + trouble.path("node").asText();
            nodes.merge(trouble.path("reason").asText(), node, (before, one) -> before + ", " + one);
        }
        String drift = status.path("drift")
                .valueStream()
                .map(words -> words.asText() + "\n")
                .collect(Collectors.joining());
        if (nodes.isEmpty()) {
            return drift + colours.good(drift.isEmpty() ? "Nothing is wrong" : "Nothing else is wrong")
                    + (only.isEmpty() ? "" : " on node " + only) + ".\n";
        }
        return drift
                + nodes.entrySet().stream()
                        .map(cause -> colours.bad(cause.getValue()) + ": " + cause.getKey() + "\n")
                        .collect(Collectors.joining());
    }

    private static List<JsonNode> troubles(JsonNode status, String only) {
        List<String> known = Stream.concat(
                        status.path("members")
                                .valueStream()
                                .map(member -> member.path("id").asText()),
                        status.path("troubles")
                                .valueStream()
                                .map(trouble -> trouble.path("node").asText()))
                .distinct()
                .toList();
        if (!only.isEmpty() && !known.contains(only)) {
            throw new CommandFailure("there is no node " + only + "; there are " + String.join(", ", known));
        }
        return status.path("troubles")
                .valueStream()
                .filter(trouble ->
                        only.isEmpty() || trouble.path("node").asText().equals(only))
                .toList();
    }
}
