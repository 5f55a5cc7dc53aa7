package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** How much an account may bring within an hour. */
final class IntakeTest {
    private static final AccountId ANN = new AccountId(1);
    private static final long QUOTA = 1_000_000_000;

    @Test
    void refusesMuchMoreThanTwiceTheQuotaUntilTheHourEnds() {
        AtomicLong now = new AtomicLong();
        Intake intake = new Intake(now::get);
        intake.count(ANN, QUOTA);
        now.addAndGet(Duration.ofMinutes(59).toNanos());
        intake.count(ANN, QUOTA);

        assertThat(intake.refuses(ANN, QUOTA / 2, () -> QUOTA)).isFalse();
        assertThat(intake.refuses(ANN, QUOTA, () -> QUOTA)).isTrue();
        assertThat(intake.refuses(ANN, QUOTA, () -> 0)).as("without a quota").isFalse();
        assertThat(intake.refuses(new AccountId(2), QUOTA, () -> QUOTA)).isFalse();
        now.addAndGet(Duration.ofMinutes(2).toNanos());
        assertThat(intake.refuses(ANN, QUOTA, () -> QUOTA)).isFalse();
    }
}
