package dev.agora.distribution;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The run that {@code bin/warm-start} records: a node joins another one, takes mail as a follower and then as the leader, and shows it by IMAP and JMAP. Runs on the main
 * thread of a process of its own.
 */
public final class Rehearsal {
    /** The JVM compiles a method at its 256th call, and records only what it has compiled. */
    private static final int TIMES = 300;

    private static final int SMALL_BYTES = 4_000;
    private static final int LARGE_BYTES = 100_000;
    /** The JVM writes its record when it ends. */
    private static final int WRITING_MINUTES = 5;

    private static final List<String> COMMANDS = List.of(
            "LIST \"\" *",
            "UID FETCH 1:* (FLAGS INTERNALDATE ENVELOPE BODYSTRUCTURE BODY[])",
            "SEARCH TEXT entry",
            "STORE 1 +FLAGS (\\Deleted)",
            "EXPUNGE");

    private Rehearsal() {}

    /** Takes a folder for the nodes, and the options of the JVMs that record a node and a command. */
    public static void main(String[] arguments) throws IOException, InterruptedException, AdminException {
        Path folder = Path.of(arguments[0]);
        List<Site> sites = Site.loopback(2);
        NodeProcess founder = new NodeProcess(2, sites.getLast(), folder, "", List.of());
        NodeProcess recorded = new NodeProcess(
                1,
                sites.getFirst(),
                folder,
                "",
                List.of("--seed-nodes=" + founder.site().seed()));
        founder.environment("AGORA_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
        recorded.environment("AGORA_JAVA_OPTIONS", arguments[1]);
        try (ProcessCluster cluster = new ProcessCluster(List.of(recorded, founder))) {
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "rehearsal-end"));
            cluster.start();
            cluster.awaitVoters();
            cluster.addAccount(ProcessCluster.ADDRESS);
            try {
                Tool.run(
                        "env",
                        "AGORA_JAVA_OPTIONS=" + arguments[2],
                        Archive.home().resolve("bin/agora").toString(),
                        "cluster",
                        "status",
                        "--data.path=" + recorded.data());
                deliver(recorded, "following");
                founder.stop(); // It hands its office over.
                founder.start();
                cluster.awaitVoters();
                deliver(recorded, "leading");
                read(recorded);
                recorded.ask(
                        "x:BlockedAddress/block",
                        JsonNodeFactory.instance.objectNode().put("address", "192.0.2.1"));
            } catch (IOException | AdminException refused) {
                // A busy machine may answer "try again"; the record of the start is worth having all the same.
                System.err.println("warm-start: only a part of the work is recorded: " + refused);
            }
            ProcessHandle process = ProcessHandle.of(recorded.pid()).orElseThrow();
            process.destroy();
            process.onExit().orTimeout(WRITING_MINUTES, TimeUnit.MINUTES).join();
        }
    }

    /** Delivers message after message, each of which an idle session hears of. */
    private static void deliver(NodeProcess node, String sender) throws IOException, InterruptedException {
        try (Imap idling = new Imap(node)) {
            int before = idling.exists();
            idling.idle();
            for (int number = 1; number <= TIMES; number++) {
                int bytes = number < TIMES ? SMALL_BYTES : LARGE_BYTES;
                Lmtp.deliver(node, new LedgerMail(sender, number, ProcessCluster.ADDRESS, bytes));
                idling.awaitExists(before + number);
            }
        }
    }

    private static void read(NodeProcess node) throws IOException, InterruptedException {
        try (Imap reading = new Imap(node);
                Jmap jmap = new Jmap(node)) {
            for (String command : COMMANDS) {
                reading.command(command);
            }
            jmap.call(
                    "Email/get",
                    "\"ids\":" + jmap.call("Email/query", "\"limit\":10").path("ids"));
        }
    }
}
