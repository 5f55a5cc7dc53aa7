package dev.agora.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import org.junit.jupiter.api.Test;

/** Where a seed is looked for. */
class SeedTest {
    @Test
    void triesOwnPortAndTheDefaultsWhenThePortIsMissing() {
        assertThat(new Seed(new HostPort("a", 0)).candidates(7912))
                .containsExactly(new HostPort("a", 7912), new HostPort("a", 1179), new HostPort("a", 7911));
        assertThat(new Seed(new HostPort("a", 5)).candidates(7912)).containsExactly(new HostPort("a", 5));
    }
}
