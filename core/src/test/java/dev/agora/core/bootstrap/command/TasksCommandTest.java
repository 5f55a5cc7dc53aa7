package dev.agora.core.bootstrap.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The table of {@code agora cluster tasks}. */
final class TasksCommandTest {
    @Test
    void showsWhoRanWhatAndHowItEnded() throws IOException {
        String tasks = """
                [{"task": "acme.renew", "candidates": [7], "node": 7,
                  "lastRun": {"began": "2026-12-31T03:00:00Z", "state": "failed", "tookMillis": 12, "words": "refused"}},
                 {"task": "purge.stores", "candidates": []}]""";

        assertThat(TasksCommand.table(new ObjectMapper().readTree(tasks))).isEqualTo("""
                TASK          NODE        LAST RUN              TOOK   ENDED
                acme.renew    7           2026-12-31T03:00:00Z  12 ms  failed: refused
                purge.stores  none alive  not yet               -      -
                """);
    }
}
