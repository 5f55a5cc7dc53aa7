package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sessions that were signed out, in a store on disk. */
final class EndedSessionsTest {
    private static final AccountId ADA = new AccountId(1);

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private SingleNodeMail node;
    private EndedSessions ended;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        ended = new EndedSessions(node.store, node.writer, () -> now);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void forgetsASessionOnlyAfterItHasExpired() {
        assertThat(ended.add(ADA, "AAAA")).isEmpty();

        now = now.plus(EndedSessions.VALIDITY);
        ended.add(ADA, "BBBB");
        assertThat(ended.contains(ADA, "AAAA")).isTrue();

        now = now.plusSeconds(1);
        ended.add(ADA, "CCCC");
        assertThat(ended.contains(ADA, "AAAA")).isFalse();
        assertThat(ended.contains(ADA, "BBBB")).isTrue();
    }

    @Test
    void knowsATokenInEachOfItsSpellings() {
        ended.add(ADA, "AAA");

        assertThat(ended.contains(ADA, "AAA=")).isTrue();
        assertThat(ended.contains(ADA, "AAB")).isTrue();
    }

    @Test
    void boundsTheRowsOfEachAccount() {
        for (int session = 0; session < EndedSessions.MOST_OF_AN_ACCOUNT; session++) {
            ended.add(ADA, "%04d".formatted(session));
        }

        assertThat(ended.add(ADA, "more").orElseThrow()).contains("has signed out 100 times");
        assertThat(ended.add(new AccountId(10), "more")).isEmpty();
    }

    @Test
    void writesNothingForASessionThatHasEndedAlready() {
        ended.add(ADA, "AAAA");
        node.log.mostEntries = 0;

        assertThat(ended.add(ADA, "AAAA")).isEmpty();
    }

    @Test
    void saysWhyTheClusterCouldNotStoreIt() {
        node.log.mostEntries = 0;

        assertThat(ended.add(ADA, "AAAA")).contains("the log is full");
    }
}
