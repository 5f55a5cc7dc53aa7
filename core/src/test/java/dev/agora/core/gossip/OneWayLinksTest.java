package dev.agora.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a silent member counts as one that gets no datagrams. */
class OneWayLinksTest {
    private static final NodeId PEER = new NodeId(2);

    private final OneWayLinks links = new OneWayLinks(Duration.ofNanos(15));

    @Test
    void countsNothingThatCameBeforeThePresentSilence() {
        links.unanswered(Set.of(PEER), 0);
        links.heard(PEER, 0);
        links.unanswered(Set.of(), 1);
        links.heard(PEER, 1);
        links.unanswered(Set.of(PEER), 2);

        assertThat(links.stillSends(PEER, Optional.empty(), 2)).isFalse();
    }

    @Test
    void holdsWhileADeafMemberGoesOnProbing() {
        links.unanswered(Set.of(PEER), 0);
        links.heard(PEER, 0);
        links.unanswered(Set.of(PEER), 1);

        assertThat(links.stillSends(PEER, Optional.empty(), 59)).isTrue();
        assertThat(links.stillSends(PEER, Optional.empty(), 60)).isFalse();
    }

    @Test
    void countsNoDatagramThatCrossedTheCall() {
        long later = Duration.ofMillis(500).toNanos();

        links.heard(PEER, 1);
        assertThat(links.stillSends(PEER, Optional.of(0L), 2)).isFalse();

        links.heard(PEER, later);
        assertThat(links.stillSends(PEER, Optional.of(0L), later)).isTrue();
    }

    @Test
    void needsNoFurtherDatagramWhenAProbeIsMissedAfterTheCall() {
        long later = Duration.ofMillis(500).toNanos();
        links.heard(PEER, later);
        links.unanswered(Set.of(PEER), later + 1);

        assertThat(links.stillSends(PEER, Optional.of(0L), later + 1)).isTrue();
        assertThat(links.missesProbes(PEER)).isTrue();
    }
}
