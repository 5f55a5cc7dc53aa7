package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster that is struck by faults, one after another, while an MTA and a reader work with it. Confined to the test's thread. */
final class Trial implements AutoCloseable {
    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(4);
    private static final Duration BETWEEN_AUDITS = Duration.ofSeconds(1);
    private static final int FIRST_MAILS = 10;

    /** Snapshots are taken, and the log before them is purged, some times a minute. */
    private static final String SNAPSHOT_ENTRIES = "500";

    /** Many faults start a node again that has ended, which would hide this. */
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("OutOfMemory.*(heap|direct)");

    private final List<Fault> faults;
    private final Network network;
    private final ProcessCluster cluster;
    private final Ledger ledger = new Ledger();
    private final boolean floods;
    private int runs;
    private final List<String> nonVoters;
    private final List<String> accounts;

    /** Null until the cluster has formed. */
    private @Nullable Users users;

    private Trial(List<Fault> faults, Path folder, Network network, int size, boolean floods) {
        this.floods = floods;
        this.faults = faults;
        this.network = network;
        nonVoters = faults.getFirst().nonVoters();
        accounts = IntStream.range(0, faults.getFirst().accounts())
                .mapToObj(number -> number == 0 ? ProcessCluster.ADDRESS : "archive" + number + "@agora.example")
                .toList();
        int voters = size - nonVoters.size();
        List<NodeProcess> nodes = new ArrayList<>();
        for (int node = 1; node <= size; node++) {
            List<String> settings = Scene.seedInRing(network, node, size);
            NodeProcess process = new NodeProcess(node, network.site(node), folder, "", settings);
            if (node > voters) {
                process.environment("AGORA_CLUSTER_REPLICA", nonVoters.get(node - voters - 1));
            }
            if (floods) {
                process.environment("AGORA_JAVA_OPTIONS", Flood.HEAP);
            } else {
                process.environment("AGORA_RAFT_SNAPSHOT_ENTRIES", SNAPSHOT_ENTRIES);
            }
            nodes.add(process);
        }
        cluster = new ProcessCluster(nodes);
    }

    /** Starts a cluster that all these faults can strike, with the three documented settings and no node ids, and lets mail come. One that {@code floods} serves for one run. */
    static Trial open(List<Fault> faults, Path folder, long seed, boolean floods) throws Exception {
        int size = faults.stream().mapToInt(Fault::nodes).max().orElseThrow();
        Trial trial = new Trial(faults, folder, faults.getFirst().network(size, folder), size, floods);
        try {
            for (Fault fault : faults) {
                fault.prepare(trial.cluster.nodes());
            }
            if (faults.stream().noneMatch(Fault::strikesAtFirstStart)) {
                trial.cluster.start();
                trial.takeUpService(seed);
            }
            return trial;
        } catch (Exception | AssertionError failed) {
            trial.close();
            throw failed;
        }
    }

    private void takeUpService(long seed) throws Exception {
        cluster.awaitFormed(cluster.nodes().size() - nonVoters.size());
        for (String account : accounts) {
            cluster.addAccount(account);
        }
        MailReader reader = new MailReader(cluster.nodes(), ledger, choices(seed));
        Thread.ofVirtual().name("mail-reader").start(reader);
        users = new Users(accounts, new Mta("mta", cluster.nodes(), accounts, ledger), reader);
        Patience.await("the first mails are acknowledged", () -> ledger.count() >= FIRST_MAILS);
    }

    /** Runs have neighbouring seeds, for which {@link Random} by itself would make the same first choice. */
    static Random choices(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    /** Whether the fault can strike this cluster too. */
    boolean suits(Fault fault) {
        return faults.contains(fault)
                || (fault.nodes() == cluster.nodes().size()
                        && fault.nonVoters().equals(nonVoters)
                        && fault.accounts() == accounts.size()
                        && !fault.needsOwnCluster()
                        && faults.stream().noneMatch(Fault::needsOwnCluster));
    }

    /** Number of times that it was struck. */
    int runs() {
        return runs;
    }

    /** Begins to note when the nodes name a fault. */
    Explanations explanations(Fault fault) {
        return new Explanations(cluster.nodes(), Diagnosis.of(fault.name()));
    }

    /** Strikes once, and compares the ledger with each replica until all is there or the time is up. */
    Outcome run(Fault fault, long seed) throws Exception {
        runs++;
        Scene scene = new Scene(cluster, network, ledger, () -> Objects.requireNonNull(users), choices(seed));
        List<Long> printed = LogWords.sizes(cluster.nodes());
        int acknowledgedBefore = ledger.count();
        int deniedBefore = ledger.denials().size();
        if (floods) {
            cluster.addAccount(Flood.ACCOUNT);
        }
        Flood flood = new Flood(floods ? cluster.nodes() : List.of());
        try (flood) {
            fault.strike(scene);
            if (fault.strikesAtFirstStart()) {
                takeUpService(seed);
                scene.mark();
            }
        } catch (Patience.Exhausted late) {
            scene.blame(String.valueOf(late.getMessage()));
        }
        long over = Ticker.system().nanos();
        Optional<Duration> first = first(scene);
        Audit audit = awaitCleanAudit(scene, over, ledger, accounts);
        long checked = Ticker.system().nanos();
        if (floods) {
            check(flood.ledger(), scene);
        }
        String outOfMemory = LogWords.find(cluster.nodes(), printed, OUT_OF_MEMORY);
        if (!outOfMemory.isEmpty()) {
            scene.blame(outOfMemory);
        }
        return new Outcome(
                fault.title() + (floods ? " with --flood" : ""),
                seed,
                ledger.count() - acknowledgedBefore + flood.ledger().count(),
                audit,
                ledger.denials().subList(deniedBefore, ledger.denials().size()),
                scene.markedNanos(),
                first,
                audit.isClean() ? Optional.of(Duration.ofNanos(checked - over)) : Optional.empty(),
                LogWords.find(cluster.nodes(), printed, fault.words()),
                scene.told(),
                scene.problems());
    }

    private void check(Ledger flood, Scene scene) {
        Audit audit = awaitCleanAudit(scene, Ticker.system().nanos(), flood, List.of(Flood.ACCOUNT));
        if (!audit.isClean() || !flood.denials().isEmpty()) {
            scene.blame("of the flood: " + audit + ", " + flood.denials().size() + " bounced");
        }
    }

    private static Optional<Duration> first(Scene scene) throws InterruptedException, ExecutionException {
        try {
            return Optional.of(scene.first().get(RECOVERY_LIMIT.toSeconds(), TimeUnit.SECONDS));
        } catch (TimeoutException none) {
            return Optional.empty();
        }
    }

    private Audit awaitCleanAudit(Scene scene, long sinceNanos, Ledger ledger, List<String> accounts) {
        Audit last = Audit.of(ledger, cluster.nodes(), accounts);
        while (!last.isClean() && Ticker.system().nanos() - sinceNanos < RECOVERY_LIMIT.toNanos()) {
            scene.pause(BETWEEN_AUDITS);
            last = Audit.of(ledger, cluster.nodes(), accounts);
        }
        return last;
    }

    @Override
    public void close() throws IOException {
        if (users != null) {
            users.end();
        }
        cluster.close();
        for (Fault fault : faults) {
            fault.clean(cluster.nodes());
        }
        network.close();
    }
}
