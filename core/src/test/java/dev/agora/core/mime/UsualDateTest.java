package dev.agora.core.mime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The usual form of a date is read by a shorter way, with the same result. */
final class UsualDateTest {
    @Test
    void readsADateAsItDoesWithMoreBlanks() {
        Random random = new Random(1);
        String[] usual = {
            "Mon, 1 Jan 2024 10:00:59 +0100", "29 feb 2023 23:59:60 -0330 (NST)", "Sun, 30 Jun 1099 00:10:00 -0030"
        };
        String others = "0123456789+-:, (aJ";
        for (int round = 0; round < 20_000; round++) {
            StringBuilder date = new StringBuilder(usual[random.nextInt(usual.length)]);
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                date.setCharAt(random.nextInt(date.length()), others.charAt(random.nextInt(others.length())));
            }
            String field = date.toString();

            assertThat(SentDate.dateTime(field)).as(field).isEqualTo(SentDate.dateTime(field.replace(" ", "  ")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"5 Jan 2026 18:00:00 +08:00", "5 Jan 2026 18:00:00 GMT+0800", "Mon Jan  5 10:00:00 2026"})
    void readsWhatScriptsAndOldArchivesWrite(String field) {
        assertThat(SentDate.instant(field)).contains(Instant.parse("2026-01-05T10:00:00Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Mon, 01 Jan 0001 00:00:00 +0000", "Mon Jan  1 00:00:00 0001"})
    void takesADateThatWasNeverSetForNone(String field) {
        assertThat(SentDate.instant(field)).isEmpty();
    }
}
