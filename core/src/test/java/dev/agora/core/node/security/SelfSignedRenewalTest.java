package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.TlsMaterial;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a self-signed certificate is replaced, under right and wrong clocks. */
class SelfSignedRenewalTest {
    private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");
    private static final Duration LONGER = SelfSignedRenewal.PATIENCE.plusSeconds(1);

    private final SelfSignedRenewal renewal = new SelfSignedRenewal();

    @Test
    void replacesOneThatEndsSoonOrHasEnded() {
        KeyedChain own = madeAt(NOW);

        assertThat(renewal.isDue(own, NOW.plus(Duration.ofDays(300)))).isFalse();
        assertThat(renewal.isDue(own, NOW.plus(Duration.ofDays(390)))).isTrue();
        assertThat(renewal.isDue(own, NOW.plus(Duration.ofDays(500)))).isTrue();
    }

    @Test
    void keepsItEachTimeThatTheClockIsBrieflyBehind() {
        KeyedChain own = madeAt(NOW);

        assertThat(renewal.isDue(own, Instant.EPOCH)).isFalse();
        assertThat(renewal.isDue(own, Instant.EPOCH.plusSeconds(60))).isFalse();
        assertThat(renewal.isDue(own, NOW)).isFalse();
        assertThat(renewal.isDue(own, Instant.EPOCH.plus(LONGER))).isFalse();
    }

    @Test
    void replacesOneThatWasMadeWhileTheClockWasAhead() {
        KeyedChain own = madeAt(NOW.plus(Duration.ofDays(3650)));

        assertThat(renewal.isDue(own, NOW)).isFalse();
        assertThat(renewal.isDue(own, NOW.plus(LONGER))).isTrue();
    }

    private static KeyedChain madeAt(Instant time) {
        TlsMaterial made = SelfSigned.certificate(List.of("localhost"), () -> time, RandomSource.seeded(1));
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }
}
