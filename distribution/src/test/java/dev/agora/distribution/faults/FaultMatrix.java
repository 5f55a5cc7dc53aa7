package dev.agora.distribution.faults;

import dev.agora.core.admin.AdminException;
import dev.agora.core.runtime.WallClock;
import dev.agora.distribution.LoopDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs faults many times over: {@code [--runs N] [--seed N] [--file-system NAME] [--explain] [--flood] [--record DOCUMENT] [FAULT ...] [down-on-all]}. Without names it runs all. Exits with 1
 * when a cluster did not keep what it had acknowledged, or a fault could not be done on this machine.
 */
public final class FaultMatrix {
    private static final int CHEAP_RUNS = 30;
    private static final int DEAR_RUNS = 5;
    private static final String DOWN_ON_ALL = "down-on-all";

    /** Mailboxes grow, and each comparison reads all of them: after so many runs, of one fault or several, a new cluster is made. */
    private static final int RUNS_OF_A_CLUSTER = 10;

    private final Path folder;
    private final long seed;
    private final String document;

    /** Whether the nodes are asked meanwhile what is wrong, which takes some of their time. */
    private final boolean explains;

    /** Whether each run has a {@link Flood}. */
    private final boolean floods;

    private final LocalDate today = LocalDate.ofInstant(WallClock.system().instant(), ZoneOffset.UTC);
    private final AtomicReference<@Nullable Trial> open = new AtomicReference<>();
    private boolean allKept = true;

    private FaultMatrix(Path folder, long seed, String document, boolean explains, boolean floods) {
        this.floods = floods;
        this.explains = explains;
        this.folder = folder;
        this.seed = seed;
        this.document = document;
    }

    /** Runs them and prints the table. */
    public static void main(String[] arguments) throws Exception {
        List<String> names = new ArrayList<>(List.of(arguments));
        int runs = Integer.parseInt(option(names, "--runs", "0"));
        long seed = Long.parseLong(option(names, "--seed", Integer.toString(new Random().nextInt(1, 1_000_000))));
        String document = option(names, "--record", "");
        System.setProperty(LoopDisk.FILE_SYSTEM, option(names, "--file-system", LoopDisk.fileSystem()));
        boolean explains = names.remove("--explain");
        boolean floods = names.remove("--flood");
        if (floods) {
            System.setProperty(LoopDisk.SIZE, Integer.toString(Flood.DISK_MEBIBYTES));
        }
        boolean measuresDown = names.remove(DOWN_ON_ALL) || names.isEmpty();
        List<Fault> faults = names.isEmpty() && !List.of(arguments).contains(DOWN_ON_ALL)
                ? Faults.all()
                : names.stream().map(Faults::named).toList();
        if (floods && faults.stream().anyMatch(Fault::strikesAtFirstStart)) {
            throw new IllegalArgumentException(
                    "--flood needs a running cluster: name the faults, but none at the first start");
        }
        Path folder = Files.createTempDirectory("agora-faults-");
        say("data and logs are in " + folder + "; repeat with --seed " + seed);
        FaultMatrix matrix = new FaultMatrix(folder, seed, document, explains, floods);
        Runtime.getRuntime().addShutdownHook(new Thread(matrix::closeTrial, "faults-end"));
        for (Fault fault : faults) {
            matrix.run(fault, runs > 0 ? runs : fault.isDear() ? DEAR_RUNS : CHEAP_RUNS);
        }
        matrix.closeTrial();
        if (measuresDown) {
            for (String row : DownOnAll.measure(folder, runs > 0 ? runs : CHEAP_RUNS, matrix.today)) {
                matrix.record(DownOnAll.HEAD, row);
            }
        }
        System.exit(matrix.allKept ? 0 : 1);
    }

    /** Removes an option from the arguments, and returns its value. */
    public static String option(List<String> arguments, String name, String otherwise) {
        int at = arguments.indexOf(name);
        if (at < 0) {
            return otherwise;
        }
        arguments.remove(at);
        if (at == arguments.size()) {
            throw new IllegalArgumentException(name + " needs a value");
        }
        return arguments.remove(at);
    }

    /** Runs one fault that often. */
    private void run(Fault fault, int runs) throws Exception {
        List<Diagnosis> expected = explains ? Diagnosis.of(fault.name()) : List.of();
        List<Outcome> outcomes = new ArrayList<>();
        List<Explanations.Named> named = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            Trial trial = cluster(fault, seed + run);
            if (trial == null) {
                break;
            }
            Outcome outcome;
            try {
                outcome = expected.isEmpty()
                        ? trial.run(fault, seed + run)
                        : runExplained(trial, fault, seed + run, named);
            } catch (IOException | AdminException | AssertionError | RuntimeException failed) {
                say(fault.name() + " with seed " + (seed + run) + " broke off, and has no row: " + failed);
                allKept = false;
                closeTrial();
                break;
            }
            say(FaultTable.line(outcome));
            outcomes.add(outcome);
            allKept &= outcome.isKept();
            if (floods || !outcome.isKept() || fault.strikesAtFirstStart() || trial.runs() == RUNS_OF_A_CLUSTER) {
                closeTrial();
            }
        }
        if (!outcomes.isEmpty()) {
            record(FaultTable.HEAD, FaultTable.row(outcomes, today));
        }
        for (Diagnosis diagnosis : expected) {
            record(Explanations.HEAD, FaultTable.row(fault.name(), outcomes.size(), diagnosis, named, today));
        }
    }

    private static Outcome runExplained(Trial trial, Fault fault, long chosen, List<Explanations.Named> named)
            throws Exception {
        try (Explanations explanations = trial.explanations(fault)) {
            Outcome outcome = trial.run(fault, chosen);
            named.addAll(explanations.since(outcome.markedNanos()));
            return outcome;
        }
    }

    /** The cluster that there is when it suits the fault, else a new one; null when none can be made. */
    private @Nullable Trial cluster(Fault fault, long chosen) throws Exception {
        Trial present = open.get();
        if (present != null && present.suits(fault)) {
            return present;
        }
        closeTrial();
        Path place = Files.createDirectories(folder.resolve(fault.name() + "-" + chosen));
        try {
            Trial fresh = Trial.open(List.of(fault), place, chosen, floods);
            open.set(fresh);
            return fresh;
        } catch (IOException | AdminException | AssertionError | RuntimeException failed) {
            say(fault.name() + " could not be run: " + failed);
            allKept = false;
            return null;
        }
    }

    private void record(String head, String row) throws IOException {
        System.out.println(head + "\n" + row);
        if (!document.isEmpty()) {
            FaultTable.record(Path.of(document), head, row);
        }
    }

    private void closeTrial() {
        Trial trial = open.getAndSet(null);
        if (trial != null) {
            try {
                trial.close();
            } catch (IOException failed) {
                say("the nodes or their network could not be removed: " + failed);
            }
        }
    }

    private static void say(String line) {
        System.out.println("faults: " + line);
    }
}
