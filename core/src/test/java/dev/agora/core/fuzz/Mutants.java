package dev.agora.core.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the tests with mutated input share: their seeds, their samples, and the rules that hold for any input. */
public final class Mutants {
    /** What any exchange may allocate, the loading of classes and a portion of the search index included. */
    private static final long BASE_OCTETS = 256L * 1024 * 1024;

    /** Work that grows with the square of 60,000 characters is far beyond it. */
    private static final long OCTETS_PER_CHARACTER = 3_000;

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private Mutants() {}

    /** Sends an input to a server, and checks the answer. */
    public interface Exchange {
        /** Runs it. */
        void run() throws IOException;
    }

    /** The seeds from {@code agora.mutants.seed} on, as many as {@code agora.mutants.seeds} says. */
    public static IntStream seeds() {
        int first = Integer.getInteger("agora.mutants.seed", 1);
        return IntStream.range(first, first + Integer.getInteger("agora.mutants.seeds", 1));
    }

    /** The texts of all files in a folder of the tests' resources. */
    public static List<String> samples(String folder) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources", folder))) {
            for (Path file : files.sorted().toList()) {
                texts.add(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }

    /** Odd messages, of up to 360,000 characters. */
    public static List<String> messages(int seed, int count) throws IOException {
        List<String> samples = samples("fuzz/MimeFuzz");
        String richest = Collections.max(samples, Comparator.comparingInt(String::length));
        TextMutator mutator = new TextMutator(new Random(seed), samples, 120_000);
        return Stream.generate(() -> mutator.mutate(richest)).limit(count).toList();
    }

    /** Fails when an exchange fails, logs an error, or allocates out of proportion to its input. The failure names a file with the input. */
    public static void check(String input, Exchange exchange) throws IOException {
        long before = THREADS.getTotalThreadAllocatedBytes();
        try (LogLines log = new LogLines("dev.agora.core")) {
            exchange.run();
            assertThat(log.all()).noneMatch(line -> line.startsWith("ERROR"));
            assertThat(THREADS.getTotalThreadAllocatedBytes() - before)
                    .as("octets allocated for %d characters", input.length())
                    .isLessThan(BASE_OCTETS + OCTETS_PER_CHARACTER * input.length());
        } catch (AssertionError | IOException | RuntimeException broken) {
            Path kept = Files.writeString(Files.createTempFile(Path.of("target"), "mutant-", ".txt"), input);
            throw new AssertionError("with the input in " + kept + ": " + broken, broken);
        }
    }
}
