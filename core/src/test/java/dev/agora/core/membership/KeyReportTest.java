package dev.agora.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.TestKeys;
import org.junit.jupiter.api.Test;

/** Which keys a node gives up when it hears what another node has removed. */
class KeyReportTest {
    private static final ClusterKey FIRST = TestKeys.named("the first key");
    private static final ClusterKey SECOND = TestKeys.named("the second key");
    private static final ClusterKey THIRD = TestKeys.named("the third key");
    private static final KeyRing ALL = ring(FIRST, SECOND, THIRD);

    @Test
    void removesAnOldKeyOnANodeThatMissedAChange() {
        KeyReport others = KeyReport.of(ALL.remove(SECOND.fingerprint()));

        assertThat(others.prune(ring(FIRST, THIRD)).all()).containsExactly(THIRD);
    }

    @Test
    void keepsAKeyThatTheOthersStillAccept() {
        KeyReport others = KeyReport.of(ALL.remove(FIRST.fingerprint()));

        assertThat(others.prune(ring(SECOND, THIRD)).all()).containsExactly(THIRD, SECOND);
        assertThat(others.prune(ALL).all()).containsExactly(THIRD, SECOND);
    }

    @Test
    void keepsKeysThatANewNodeNeverHad() {
        assertThat(KeyReport.of(ring(THIRD)).prune(ALL)).isEqualTo(ALL);
    }

    private static KeyRing ring(ClusterKey first, ClusterKey... later) {
        KeyRing ring = KeyRing.of(first);
        for (ClusterKey key : later) {
            ring = ring.add(key).use(key.fingerprint());
        }
        return ring;
    }
}
