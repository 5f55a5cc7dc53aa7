package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real process gets a real SIGHUP. */
class HangupIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void outlivesTheSignalWithoutATerminal(@TempDir Path folder) throws IOException {
        Path said = folder.resolve("said");
        // Under nohup the child would inherit that the signal is ignored.
        Process process = new ProcessBuilder(
                        "setsid",
                        "env",
                        "--default-signal=HUP",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dlogback.configurationFile=logback.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            await().atMost(LIMIT).until(() -> Files.readString(said).contains("serves"));

            new ProcessBuilder("sh", "-c", "kill -HUP " + process.pid()).start();

            await().atMost(LIMIT)
                    .until(() -> !process.isAlive() || Files.readString(said).contains("SIGHUP reloads nothing"));
            assertThat(process.isAlive()).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs until its input ends. */
    static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws IOException {
            Hangup.outlive();
            System.out.println("serves");
            var _ = System.in.read();
        }
    }
}
