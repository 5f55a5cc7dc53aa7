package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.node.RunningNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that starts again within its process. */
class ServingTest {
    private final AtomicInteger starts = new AtomicInteger();

    private record Failed(Optional<String> failure, boolean isRemoved) implements RunningNode {
        @Override
        public void awaitStop() {}

        @Override
        public void close() {}
    }

    private record Stopped(boolean isToStartAgain) implements RunningNode {
        @Override
        public void awaitStop() {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 3, 0"})
    void repeatsAFailedStartUnlessItIsTheFirst(int failing, int tried, int exitCode, @TempDir Path folder) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Serving serving = new Serving(
                new Environment(Map.of(), folder, InputStream.nullInputStream(), nowhere, nowhere, false), _ -> {
                    if (starts.incrementAndGet() == failing) {
                        throw new IOException("Input/output error");
                    }
                    return new Stopped(starts.get() == 1);
                });

        assertThat(serving.run(List.of())).isEqualTo(exitCode);
        assertThat(starts).hasValue(tried);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void tellsSystemdWhetherAnotherStartMayHelp(boolean isRemoved, int exitCode, @TempDir Path folder) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Environment environment =
                new Environment(Map.of(), folder, InputStream.nullInputStream(), nowhere, nowhere, false);

        assertThat(new Serving(environment, _ -> new Failed(Optional.of("why"), isRemoved)).run(List.of()))
                .isEqualTo(exitCode);
    }

    @Test
    void startsNoNodeBesideOneThatHasNotClosed(@TempDir Path folder) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Environment environment =
                new Environment(Map.of(), folder, InputStream.nullInputStream(), nowhere, nowhere, false);
        CompletableFuture<Void> disk = new CompletableFuture<>();

        int exitCode = new Serving(
                        environment, _ -> new Hanging(starts.incrementAndGet() == 1, disk), Duration.ofMillis(10))
                .run(List.of());
        disk.complete(null);

        assertThat(exitCode).isEqualTo(1);
        assertThat(starts).hasValue(1);
    }

    @Test
    void printsWarningsAndLastWordsAsJsonWhenTheLogIs(@TempDir Path folder) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Environment environment = new Environment(Map.of(), folder, InputStream.nullInputStream(), err, err, false);

        var _ = new Serving(environment, _ -> new Failed(Optional.of("why"), false))
                .run(List.of("--log-format=json", "--cluster.key=shared-secret-key"));

        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .allMatch(line -> line.startsWith("{\"timestamp\":"))
                .anyMatch(line -> line.contains("WARN"))
                .anyMatch(line -> line.contains("the node has stopped: why"));
    }

    @Test
    void endsAlthoughNobodyReadsItsLastWords(@TempDir Path folder) {
        CompletableFuture<Void> reader = new CompletableFuture<>();
        PrintStream unread = new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int octet) {
                        reader.join();
                    }
                },
                true,
                StandardCharsets.UTF_8);
        Environment environment =
                new Environment(Map.of(), folder, InputStream.nullInputStream(), unread, unread, false);
        Serving serving = new Serving(environment, _ -> new Failed(Optional.of("why"), false));

        try {
            assertThat(CompletableFuture.supplyAsync(() -> serving.run(List.of())))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(1);
        } finally {
            reader.complete(null);
        }
    }

    private record Hanging(boolean isToStartAgain, CompletableFuture<Void> disk) implements RunningNode {
        @Override
        public void awaitStop() {}

        @Override
        public void close() {
            disk.join();
        }
    }
}
