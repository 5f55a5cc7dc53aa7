package dev.agora.distribution.attacks;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.WallClock;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import dev.agora.distribution.faults.FaultTable;
import java.io.File;
import java.io.IOException;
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
import java.util.stream.Stream;

/** Makes attacks, each on new nodes: {@code [--record DOCUMENT] [ATTACK ...]}. Without names it makes all. Exits with 1 when one has worked, or could not be made. */
public final class AttackRun {
    private static final String HEAD =
            "| attack | what | its answers | delivery | flag | search | disk | day | result |";
    private static final String HEAP = "-Xmx256m";
    private static final long QUOTA = 250_000_000;
    private static final long MEGABYTE = 1_000_000;

    /** The disk of a node may hold so much after an attack: the log, the store and the index each have their copy. */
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
        boolean records = arguments.length > 1 && arguments[0].equals("--record");
        List<Attack> named =
                Stream.of(arguments).skip(records ? 2 : 0).map(Attack::named).toList();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly),
                        "attacks-end"));
        System.out.println(HEAD);
        boolean areRepelled = true;
        for (Attack attack : named.isEmpty() ? Attack.all() : named) {
            Path folder = Files.createTempDirectory("agora-attack-" + attack.name() + "-");
            Outcome outcome = make(attack, folder);
            System.out.println(outcome.row());
            if (records) {
                FaultTable.record(Path.of(arguments[1]), HEAD, outcome.row());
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

    static Outcome make(Attack attack, Path folder) throws Exception {
        try (ProcessCluster cluster = attack.nodes() == 1
                        ? new ProcessCluster(List.of(new NodeProcess(
                                1, Site.loopback(1).getFirst(), folder, HEAP, List.of("--cluster.node-id=1"))))
                        : ProcessCluster.ofThree(folder, HEAP, List.of());
                Attacker attacker = new Attacker(cluster.nodes())) {
            cluster.start();
            cluster.awaitFormed();
            cluster.addAccount(Attacker.ADDRESS);
            cluster.addAccount(Bystander.ADDRESS);
            cluster.node(1)
                    .ask(
                            "x:Account/setQuota",
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("address", Attacker.ADDRESS)
                                    .put("octets", QUOTA));
            try (Bystander bystander = new Bystander(cluster.nodes().getLast())) {
                List<String> harms = watch(attack, attacker, bystander);
                if (!cluster.nodes().stream().allMatch(NodeProcess::isRunning)) {
                    harms.addFirst("a node ended");
                }
                long octets = octetsIn(cluster.node(1).data().toFile());
                if (octets > MOST_ON_DISK) {
                    harms.add("the disk fills");
                }
                String times = Stream.of(Bystander.Step.values())
                        .map(step -> bystander.longest(step).toMillis() + " ms")
                        .collect(Collectors.joining(" | "));
                return new Outcome(
                        "| `%s` | %s | %s | %s | %d MB | %s | "
                                .formatted(
                                        attack.name(),
                                        attack.summary(),
                                        attacker.answers(),
                                        times,
                                        octets / MEGABYTE,
                                        LocalDate.ofInstant(WallClock.system().instant(), ZoneOffset.UTC)),
                        harms);
            }
        }
    }

    private static List<String> watch(Attack attack, Attacker attacker, Bystander bystander) throws Exception {
        List<String> harms = new ArrayList<>();
        CountDownLatch stop = new CountDownLatch(1);
        FutureTask<Optional<String>> work = new FutureTask<>(() -> bystander.workUntil(stop));
        Thread.ofPlatform().daemon().name("bystander").start(work);
        try {
            attack.script().run(attacker);
        } catch (IOException | RuntimeException failed) {
            harms.add("it could not be made: " + failed);
        }
        var _ = Deadline.endsWithin(AFTERMATH, work);
        stop.countDown();
        work.get().ifPresent(harms::addFirst);
        return harms;
    }

    /** A file that goes meanwhile counts as empty. */
    private static long octetsIn(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Stream.of(inside).mapToLong(AttackRun::octetsIn).sum();
    }
}
