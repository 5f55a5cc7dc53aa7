package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bootstrap.terminal.Colours;
import dev.agora.core.bootstrap.terminal.ExitCode;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agora cluster status|explain|tasks|leave|remove|recover|verify|key}. */
@Command(
        name = "cluster",
        description = "Shows and changes the cluster and its key.",
        subcommands = {
            ClusterCommand.Status.class,
            ExplainCommand.class,
            TasksCommand.class,
            ClusterCommand.Leave.class,
            ClusterCommand.Remove.class,
            RecoverCommand.class,
            VerifyCommand.class,
            KeyCommand.class
        })
final class ClusterCommand extends CommandGroup {
    /** {@code cluster status}. */
    @Command(
            name = "status",
            description = {
                "Says first whether the node takes mail, and if not, since when and why; then who leads, how many voters may"
                        + " fail, members, coordinator and ports.",
                "With --json: mail.taken, mail.since, mail.causes (kind, reason, since), reads (up to date, may be old,"
                        + " refused), quorum (live, needed, spare), and the rest by their names."
            },
            exitCodeListHeading = "Exit codes:%n",
            exitCodeList = {
                ExitCode.OK + ":the node takes mail",
                ExitCode.FAILURE + ":no node answers",
                ExitCode.USAGE + ":the arguments are wrong",
                ExitCode.NO_MAIL + ":the node answers, and does not take mail now",
                ExitCode.TROUBLE + ":it takes mail, and is not ready for clients"
            })
    static final class Status extends NodeCommand implements Callable<Integer> {
        @Override
        public Integer call() {
            JsonNode status =
                    node.status(answer -> StatusText.of(answer, ZoneId.systemDefault(), Colours.of(environment())));
            if (!StatusSummary.takesMail(status)) {
                return ExitCode.NO_MAIL;
            }
            return StatusSummary.failedChecks(status).isEmpty() ? ExitCode.OK : ExitCode.TROUBLE;
        }
    }

    /** {@code cluster leave}. */
    @Command(
            name = "leave",
            description =
                    "Takes the running node out of the cluster for good and stops it; its data stays where it is.")
    static final class Leave extends NodeCommand implements Runnable {
        @Override
        public void run() {
            node.call(
                    "x:Cluster/leave",
                    left -> "node " + left.path("node").asText()
                            + " has left the cluster and stops; to join again start it with an empty data.path\n");
        }
    }

    /** {@code cluster remove}. */
    @Command(name = "remove", description = "Takes another node, dead or alive, out of the cluster for good.")
    static final class Remove extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "NODE", description = "Id of the node, as 'agora cluster status' shows it.")
        private String gone = "";

        @Override
        public void run() {
            node.call(
                    "x:Cluster/remove",
                    NodeOptions.noArguments().put("node", gone),
                    removed -> "node " + removed.path("node").asText()
                            + " is removed. It still has the cluster's key: to keep it out for good, change that on the other nodes by"
                            + " 'agora cluster key'\n");
        }
    }
}
