package dev.agora.distribution.attacks;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.WallClock;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import dev.agora.distribution.attacks.Attack.Target;
import dev.agora.distribution.faults.FaultMatrix;
import dev.agora.distribution.faults.FaultTable;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Makes attacks, each on new nodes: {@code [--record DOCUMENT] [--accounts N] [--front-end] [ATTACK ...]}. Without names it makes all. Exits with 1 when one has worked, or could not be made. */
public final class AttackRun {
    private static final String HEAD =
            "| attack | what | accounts | its answers | delivery | flag | search | disk | day | result |";
    private static final String HEAP = "-Xmx256m";
    private static final long QUOTA = 250_000_000;
    private static final long MEGABYTE = 1_000_000;

    /** The disk of a node may hold so much for each attacker afterwards: the log, the store and the index each have their copy. */
    private static final long MOST_ON_DISK = 5 * QUOTA;

    /** The other user goes on for so long after the attacker's last request, which may have left work behind. */
    private static final Duration AFTERMATH = Duration.ofSeconds(3);

    private AttackRun() {}

    /** A row of the table without its result, and what harm was done, if any. */
    record Outcome(String figures, List<String> harms) {
        String row() {
            return figures + (harms.isEmpty() ? "repelled" : "**" + String.join("; ", harms) + "**") + " |";
        }
    }

    /** Makes them and prints the table. */
    public static void main(String[] arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(arguments));
        String document = FaultMatrix.option(words, "--record", "");
        int accounts = Integer.parseInt(FaultMatrix.option(words, "--accounts", "1"));
        boolean isAtFrontEnd = words.remove("--front-end");
        List<Attack> named = words.stream().map(Attack::named).toList();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly),
                        "attacks-end"));
        System.out.println(HEAD);
        boolean areRepelled = true;
        for (Attack attack : named.isEmpty() ? Attack.all() : named) {
            Path folder = Files.createTempDirectory("agora-attack-" + attack.name() + "-");
            Outcome outcome = make(isAtFrontEnd ? attack.atFrontEnd() : attack, accounts, folder);
            System.out.println(outcome.row());
            if (!document.isEmpty()) {
                FaultTable.record(Path.of(document), HEAD, outcome.row());
            }
            if (outcome.harms.isEmpty()) {
                DurableFiles.deleteTree(folder);
            } else {
                System.out.println("attacks: data and logs are in " + folder);
                areRepelled = false;
            }
        }
        System.exit(areRepelled ? 0 : 1);
    }

    /** Has so many accounts make the attack at once. */
    static Outcome make(Attack attack, int accounts, Path folder) throws Exception {
        List<Attacker> attackers = new ArrayList<>();
        try (ProcessCluster cluster = cluster(attack.target(), folder)) {
            cluster.start();
            cluster.awaitFormed(attack.target() == Target.THREE_NODES ? 3 : 1);
            List<NodeProcess> attacked =
                    attack.target() == Target.FRONT_END ? List.of(cluster.node(2)) : cluster.nodes();
            CountDownLatch preparing = new CountDownLatch(accounts);
            while (attackers.size() < accounts) {
                attackers.add(new Attacker(attacked, attackers.size() + 1, preparing));
                addAccount(cluster, attackers.getLast().address());
            }
            cluster.addAccount(Bystander.ADDRESS);
            try (Bystander bystander = new Bystander(cluster.nodes().getLast())) {
                List<String> harms = watch(attack, attackers, bystander);
                if (!cluster.nodes().stream().allMatch(NodeProcess::isRunning)) {
                    harms.addFirst("a node ended");
                }
                long octets = octetsIn(cluster.node(1).data().toFile());
                if (octets > accounts * MOST_ON_DISK) {
                    harms.add("the disk fills");
                }
                return new Outcome(figures(attack, attackers, bystander, octets), harms);
            }
        } finally {
            attackers.forEach(Attacker::close);
        }
    }

    private static ProcessCluster cluster(Target target, Path folder) {
        if (target == Target.THREE_NODES) {
            return ProcessCluster.ofThree(folder, HEAP, List.of());
        }
        List<Site> sites = Site.loopback(2);
        NodeProcess voter = new NodeProcess(1, sites.getFirst(), folder, HEAP, List.of("--cluster.node-id=1"));
        List<String> ofFrontEnd = List.of(
                "--cluster.node-id=2",
                "--cluster.replica=none",
                "--seed-nodes=" + sites.getFirst().seed());
        return new ProcessCluster(
                target == Target.ONE_NODE
                        ? List.of(voter)
                        : List.of(voter, new NodeProcess(2, sites.getLast(), folder, HEAP, ofFrontEnd)));
    }

    private static void addAccount(ProcessCluster cluster, String address) throws Exception {
        cluster.addAccount(address);
        var quota =
                JsonNodeFactory.instance.objectNode().put("address", address).put("octets", QUOTA);
        cluster.node(1).ask("x:Account/setQuota", quota);
    }

    private static String figures(Attack attack, List<Attacker> attackers, Bystander bystander, long octets) {
        String times = Stream.of(Bystander.Step.values())
                .map(step -> bystander.longest(step).toMillis() + " ms")
                .collect(Collectors.joining(" | "));
        return "| `%s` | %s | %d | %s | %s | %d MB | %s | "
                .formatted(
                        attack.name(),
                        attack.summary(),
                        attackers.size(),
                        Attacker.answers(attackers),
                        times,
                        octets / MEGABYTE,
                        LocalDate.ofInstant(WallClock.system().instant(), ZoneOffset.UTC));
    }

    private static List<String> watch(Attack attack, List<Attacker> attackers, Bystander bystander) throws Exception {
        CountDownLatch stop = new CountDownLatch(1);
        FutureTask<Optional<String>> work = new FutureTask<>(() -> bystander.workUntil(stop));
        Thread working = Thread.ofPlatform().daemon().name("bystander").start(work);
        List<String> harms = new ArrayList<>(attackers.stream()
                .gather(Gatherers.mapConcurrent(attackers.size(), attacker -> failureOf(attack, attacker)))
                .flatMap(Optional::stream)
                .distinct()
                .toList());
        var _ = Deadline.endsWithin(AFTERMATH, working);
        stop.countDown();
        work.get().ifPresent(harms::addFirst);
        return harms;
    }

    private static Optional<String> failureOf(Attack attack, Attacker attacker) {
        try {
            attack.script().run(attacker);
            return Optional.empty();
        } catch (Exception failed) {
            return Optional.of("it could not be made: " + failed);
        } finally {
            attacker.endPreparation();
        }
    }

    /** A file that goes meanwhile counts as empty. */
    private static long octetsIn(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Stream.of(inside).mapToLong(AttackRun::octetsIn).sum();
    }
}
