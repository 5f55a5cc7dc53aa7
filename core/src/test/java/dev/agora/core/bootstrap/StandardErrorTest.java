package dev.agora.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The reader of the log pauses. */
class StandardErrorTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void goesOnAndLaterSaysHowManyLinesWereDropped() {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        StandardError appender = new StandardError(new PrintStream(read, false, StandardCharsets.UTF_8));
        LoggerContext context = new LoggerContext();
        appender.setContext(context);
        appender.start();
        Logger log = context.getLogger("any");
        log.addAppender(appender);

        synchronized (read) { // Its writes wait for this lock.
            assertThat(CompletableFuture.runAsync(() -> IntStream.rangeClosed(1, StandardError.MOST_WAITING + 7)
                            .forEach(line -> log.info("line {}", line))))
                    .succeedsWithin(LONG);
        }
        await().atMost(LONG)
                .until(() -> read.toString(StandardCharsets.UTF_8).contains("line " + StandardError.MOST_WAITING));
        log.info("last");

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(read.toString(StandardCharsets.UTF_8))
                        .containsSubsequence("] 7 lines were dropped", "last"));
    }
}
