package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** A process with the node's logging ends when a library logs a fatal failure and would go on. */
class FatalFailureFilterIT {
    @ParameterizedTest
    @CsvSource({
        "unable to create native thread, slf4j, 3",
        "Cannot reserve direct buffer memory, slf4j, 0",
        "unable to create native thread, netty, 3",
        "Cannot reserve direct buffer memory, netty, 0"
    })
    void endsOnlyForAFatalFailure(String failure, String way, int exitCode) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dlogback.configurationFile=logback.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Library.class.getName(),
                        failure,
                        way)
                .redirectErrorStream(true)
                .start();

        assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(2));
        assertThat(process.exitValue()).isEqualTo(exitCode);
        assertThat(process.getInputStream().readAllBytes()).asString().doesNotContain("Cannot reserve");
    }

    /** Logs a failure at a level that nobody sees. */
    static final class Library {
        private Library() {}

        public static void main(String[] arguments) {
            OutOfMemoryError failure = new OutOfMemoryError(arguments[0]);
            if (arguments[1].equals("slf4j")) {
                LoggerFactory.getLogger(Library.class).debug("call {} failed", 7, failure);
            } else {
                ImmediateEventExecutor.INSTANCE.newSucceededFuture(7).addListener(_ -> {
                    throw failure;
                });
            }
        }
    }
}
