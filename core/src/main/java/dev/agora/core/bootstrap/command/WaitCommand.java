package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.bootstrap.terminal.Colours;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agora wait}: for scripts that start a node and go on when it can be used. */
@Command(
        name = "wait",
        description =
                "Waits until the node runs, or with --ready until it takes mail. When the time is over it says what is in the way (exit code 3).")
final class WaitCommand extends NodeCommand implements Callable<Integer> {
    private static final Duration PAUSE = Duration.ofMillis(200);

    @Option(names = "--ready", description = "Wait until it takes mail.")
    private boolean isForMail;

    @Option(
            names = "--for",
            paramLabel = "SECONDS",
            description = "How long at most (default: ${DEFAULT-VALUE}).",
            defaultValue = "120")
    private long seconds = 120;

    @Override
    public Integer call() throws InterruptedException {
        Ticker ticker = Ticker.system();
        long begun = ticker.nanos();
        String reason = look();
        while (!reason.isEmpty()) {
            if (ticker.nanos() - begun >= Duration.ofSeconds(seconds).toNanos()) {
                throw new CommandFailure("after " + seconds + " s: " + reason, ExitCode.NO_MAIL);
            }
            Thread.sleep(PAUSE);
            reason = look();
        }
        String state = isForMail ? "takes mail" : "runs";
        print((node.isJson() ? JsonNodeFactory.instance.objectNode().put("node", state) : "the node " + state) + "\n");
        return ExitCode.OK;
    }

    /** Why to wait on; empty when there is no reason. */
    private String look() {
        try {
            JsonNode status = node.ask("x:Cluster/get", NodeOptions.noArguments());
            return isForMail ? hindrance(status) : "";
        } catch (CommandFailure notYet) {
            if (notYet.exitCode() == ExitCode.USAGE) {
                throw notYet;
            }
            return String.valueOf(notYet.getMessage());
        }
    }

    private static String hindrance(JsonNode status) {
        if (StatusSummary.takesMail(status)) {
            return status.path("starting").asBoolean() ? "the node opens its ports" : "";
        }
        return StatusSummary.of(status, ZoneId.systemDefault(), Colours.NONE)
                .lines()
                .findFirst()
                .orElse("");
    }
}
