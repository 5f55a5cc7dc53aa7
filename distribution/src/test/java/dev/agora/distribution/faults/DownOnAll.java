package dev.agora.distribution.faults;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Time from a member's death until each other member's log says that it is down: of Agora, and of Debian's {@code serf} with its settings for a
 * local network, in turn on the same machine. Confined to the test's thread.
 */
final class DownOnAll {
    static final String HEAD = """
            | one of five dies | deaths | down on all others, p50 / p99 s | on |
            |---|---|---|---|""";

    private static final int MEMBERS = 5;
    /** The settings at which membership has its bars. */
    private static final List<String> SETTINGS =
            List.of("--cluster.heartbeat=500ms", "--coordinator.@type=Disabled", "--cluster.expect=" + MEMBERS);

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(5);

    private DownOnAll() {}

    /** How a member dies. */
    private enum Death {
        /** The system closes its sockets. */
        KILLED("KILL", "`kill -9`"),
        /** It stays silent, as after the loss of its machine. */
        FROZEN("STOP", "`kill -STOP`");

        private final String signal;
        private final String words;

        Death(String signal, String words) {
            this.signal = signal;
            this.words = words;
        }
    }

    /** One member, as its process and as the others' logs speak of it. */
    interface Member {
        Path log();

        long pid();

        /** Where it hears gossip. */
        HostPort gossip();

        void start() throws IOException;

        /** What the others say when it is down. */
        Pattern down();

        /** What the others say when it is back. */
        Pattern back();
    }

    /** Has members of both die in turn, so many times each way; returns the rows under {@link #HEAD}. Logs and data are written into {@code folder}. */
    static List<String> measure(Path folder, int deaths, LocalDate today) throws Exception {
        List<String> rows = new ArrayList<>();
        List<SerfAgent> agents = new ArrayList<>();
        try (ProcessCluster cluster = new ProcessCluster(nodes(folder))) {
            cluster.start();
            cluster.awaitFormed();
            List<Member> nodes = new ArrayList<>();
            for (NodeProcess node : cluster.nodes()) {
                nodes.add(
                        new Node(node, node.status().orElseThrow().path("node").asInt()));
            }
            for (int number = 0; number < MEMBERS; number++) {
                agents.add(new SerfAgent(folder, number, MEMBERS));
                agents.getLast().start();
            }
            agents.forEach(SerfAgent::awaitMembers);
            for (Death death : Death.values()) {
                List<Duration> agora = new ArrayList<>();
                List<Duration> serf = new ArrayList<>();
                for (int round = 0; round < deaths; round++) {
                    agora.add(untilDown(nodes, nodes.get(round % MEMBERS), death));
                    serf.add(untilDown(agents, agents.get(round % MEMBERS), death));
                }
                rows.add(FaultTable.row("Agora, " + death.words, agora, today));
                rows.add(FaultTable.row("serf, " + death.words, serf, today));
            }
            LossyMember.measure(nodes, agents);
        } finally {
            agents.forEach(SerfAgent::kill);
        }
        return rows;
    }

    private static List<NodeProcess> nodes(Path folder) throws IOException {
        List<Site> sites = Site.loopback(MEMBERS);
        List<NodeProcess> nodes = new ArrayList<>();
        for (int index = 0; index < MEMBERS; index++) {
            List<String> settings = new ArrayList<>(SETTINGS);
            settings.add("--seed-nodes=" + sites.get((index + 1) % MEMBERS).seed());
            nodes.add(new NodeProcess(index + 1, sites.get(index), folder, "", settings));
        }
        return nodes;
    }

    private record Node(NodeProcess process, int id) implements Member {
        @Override
        public Path log() {
            return process.log();
        }

        @Override
        public long pid() {
            return process.pid();
        }

        @Override
        public HostPort gossip() {
            return new HostPort(process.site().address(), process.site().ports().rpc());
        }

        @Override
        public void start() throws IOException {
            process.start();
        }

        @Override
        public Pattern down() {
            return Pattern.compile("member " + id + " DOWN");
        }

        @Override
        public Pattern back() {
            return Pattern.compile("member " + id + " (joined|ALIVE)");
        }
    }

    /** Has a member die and come back; all others have to say both. */
    private static Duration untilDown(List<? extends Member> members, Member victim, Death death) throws IOException {
        List<Path> others = members.stream()
                .filter(member -> !member.equals(victim))
                .map(Member::log)
                .toList();
        List<Long> sizes = sizes(others);
        Tool.run("kill", "-" + death.signal, Long.toString(victim.pid()));
        long begun = Ticker.system().nanos();
        awaitWords(others, sizes, victim.down());
        Duration time = Duration.ofNanos(Ticker.system().nanos() - begun);
        List<Long> then = sizes(others);
        if (death == Death.FROZEN) {
            Tool.run("kill", "-CONT", Long.toString(victim.pid()));
        } else {
            victim.start();
        }
        awaitWords(others, then, victim.back());
        return time;
    }

    static List<Long> sizes(List<Path> logs) throws IOException {
        List<Long> sizes = new ArrayList<>();
        for (Path log : logs) {
            sizes.add(Files.size(log));
        }
        return sizes;
    }

    private static void awaitWords(List<Path> logs, List<Long> sizes, Pattern words) {
        Awaitility.await("each of " + logs + " says " + words)
                .atMost(LIMIT)
                .pollInterval(POLL)
                .until(() -> {
                    for (int index = 0; index < logs.size(); index++) {
                        if (!words.matcher(LogWords.after(logs.get(index), sizes.get(index)))
                                .find()) {
                            return false;
                        }
                    }
                    return true;
                });
    }
}
