package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.Meter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code agora cluster verify}. */
@Command(
        name = "verify",
        description = {
            "Says whether all replicas hold the same data. Each reads all its rows and large messages as of one entry of the log,"
                    + " while mail keeps coming in.",
            "With --json: entry, state (same, different, unchecked), and replicas, each with node, state, differingTables,"
                    + " badBlobs or problem."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            ExitCode.OK + ":all replicas hold the same data",
            ExitCode.FAILURE + ":no node answers, the cluster takes no changes, or another verification is under way",
            ExitCode.USAGE + ":the arguments are wrong",
            ExitCode.TROUBLE + ":replicas differ, or one could not be checked"
        })
final class VerifyCommand extends NodeCommand implements Callable<Integer> {
    /** How long the node may be silent; the whole takes as long as it needs. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Override
    public Integer call() {
        Meter meter = Meter.of(environment(), "rows", 0);
        JsonNode verdict = node.stream(
                "x:Cluster/verify",
                NodeOptions.noArguments(),
                LIMIT,
                progress -> meter.count(progress.path("rows").asLong()));
        meter.interrupt();
        node.show(verdict, VerifyText::of);
        return VerifyText.is(verdict, "same") ? ExitCode.OK : ExitCode.TROUBLE;
    }
}
