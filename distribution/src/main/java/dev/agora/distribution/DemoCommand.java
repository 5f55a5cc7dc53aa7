package dev.agora.distribution;

import dev.agora.core.bootstrap.terminal.CommandFailure;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code agora demo}: the demonstration as a subcommand. It ends what it started, also when it is interrupted. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description =
                "Starts three nodes on this machine, delivers mail, kills the leader, and shows that nothing is lost.")
final class DemoCommand implements Callable<Integer> {
    private static final List<String> COORDINATORS = List.of("default", "zenoh", "nats", "kafka", "redis");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--coordinator",
            paramLabel = "NAME",
            description =
                    "default or zenoh (peer to peer, no broker), nats, kafka or redis; the broker is started and stopped.")
    private String coordinator = COORDINATORS.getFirst();

    @Override
    public Integer call() throws Exception {
        String kind = coordinator.toLowerCase(Locale.ROOT);
        if (!COORDINATORS.contains(kind)) {
            throw new CommandFailure("there is no coordinator '" + coordinator + "' to show; it is one of "
                    + String.join(", ", COORDINATORS));
        }
        PrintWriter out = spec.commandLine().getOut();
        Path folder = Files.createTempDirectory("agora-demo-");
        Runtime.getRuntime().addShutdownHook(new Thread(DemoCommand::killAll, "demo-end"));
        try {
            show(kind, folder, out);
        } catch (Exception failed) {
            out.println("the demonstration failed; the logs of the nodes are in " + folder);
            throw failed;
        }
        Tool.run("rm", "-r", folder.toString());
        out.println("done: all processes stopped, nothing left behind");
        return 0;
    }

    private static void killAll() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    private static void show(String kind, Path folder, PrintWriter out) throws Exception {
        switch (kind) {
            case "default" -> show(folder, List.of(), out);
            case "zenoh" -> show(folder, List.of("--coordinator.@type=Zenoh"), out);
            default -> {
                try (BrokerProcess broker = BrokerProcess.start(kind, folder)) {
                    out.println(broker.server() + " on port " + broker.port());
                    show(folder, broker.settings(), out);
                }
            }
        }
    }

    private static void show(Path folder, List<String> settings, PrintWriter out) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.ofThree(folder, "", settings)) {
            new DemoScript(cluster, out).run();
        }
    }
}
