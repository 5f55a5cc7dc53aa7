package dev.agora.distribution;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The run that {@code bin/warm-start} records: a node of a cluster of two starts again, and serves some users as a follower and then as the leader. Runs on the main
 * thread of a process of its own.
 */
public final class Rehearsal {
    private static final int USERS = 4;

    /** The JVM writes its record when it ends. */
    private static final int WRITING_MINUTES = 5;

    private Rehearsal() {}

    /** Takes a folder for the nodes, the options of the JVMs that record a node and a command, and the seconds for which the users work. */
    public static void main(String[] arguments) throws IOException, InterruptedException, AdminException {
        Path folder = Path.of(arguments[0]);
        Duration half = Duration.ofSeconds(Long.parseLong(arguments[3])).dividedBy(2);
        List<Site> sites = Site.loopback(2);
        // As the only voter it keeps its office while the other node restarts.
        NodeProcess founder = new NodeProcess(2, sites.getLast(), folder, "", List.of("--raft.max-voters=1"));
        NodeProcess recorded = new NodeProcess(
                1,
                sites.getFirst(),
                folder,
                "",
                List.of("--seed-nodes=" + founder.site().seed()));
        try (ProcessCluster cluster = new ProcessCluster(List.of(recorded, founder))) {
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "rehearsal-end"));
            cluster.start();
            cluster.awaitVoters(1);
            List<RehearsedUser> users = new ArrayList<>();
            for (int user = 1; user <= USERS; user++) {
                String address = "user" + user + "@agora.example";
                cluster.addAccount(address);
                users.add(new RehearsedUser(recorded, address));
            }
            // A node joins once and starts often, so a later start is recorded.
            recorded.environment("AGORA_JAVA_OPTIONS", arguments[1]);
            restart(recorded);
            cluster.awaitVoters(1);
            try {
                Tool.run(
                        "env",
                        "AGORA_JAVA_OPTIONS=" + arguments[2],
                        Archive.home().resolve("bin/agora").toString(),
                        "cluster",
                        "status",
                        "--data.path=" + recorded.data());
                play(users, half);
                changeLeader(cluster, founder);
                play(users, half);
                recorded.ask(
                        "x:BlockedAddress/block",
                        JsonNodeFactory.instance.objectNode().put("address", "192.0.2.1"));
            } catch (IOException | AdminException | ExecutionException refused) {
                // A busy machine may answer "try again"; the record of the start is worth having all the same.
                System.err.println("warm-start: only a part of the work is recorded: " + refused);
            }
            ProcessHandle process = ProcessHandle.of(recorded.pid()).orElseThrow();
            process.destroy();
            process.onExit().orTimeout(WRITING_MINUTES, TimeUnit.MINUTES).join();
        }
    }

    /** Gives the other node a vote, and then lets it win an election. */
    private static void changeLeader(ProcessCluster cluster, NodeProcess leader) throws IOException {
        for (String setting : List.of("--raft.max-voters=2", "--raft.election-timeout=30s")) {
            leader.move(leader.site(), List.of(setting));
            restart(leader);
            cluster.awaitVoters();
        }
    }

    private static void restart(NodeProcess node) throws IOException {
        node.stop();
        node.start();
    }

    private static void play(List<RehearsedUser> users, Duration time) throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> plays = users.stream()
                    .map(user -> threads.submit(() -> {
                        user.play(time);
                        return true;
                    }))
                    .toList();
            for (Future<Boolean> play : plays) {
                play.get();
            }
        }
    }
}
