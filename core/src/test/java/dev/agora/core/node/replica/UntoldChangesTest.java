package dev.agora.core.node.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a node asks for a Resync, with a cluster that finds its leader when the test says so. */
class UntoldChangesTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final NodeId SELF = new NodeId(1);

    private final AtomicBoolean hasLeader = new AtomicBoolean();
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final UntoldChanges untold =
            new UntoldChanges(SELF, this::catchUp, () -> steps.add("here"), () -> steps.add("elsewhere"));

    @AfterEach
    void close() {
        untold.close();
    }

    private boolean catchUp() {
        boolean isConfirmed = hasLeader.get();
        steps.add(isConfirmed ? "confirmed" : "no leader");
        return isConfirmed;
    }

    @Test
    void resyncsAllNodesAfterAnUnknownOutcome() {
        hasLeader.set(true);

        untold.outcomeIsUnknown();

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(steps).containsExactly("confirmed", "elsewhere", "confirmed", "here"));
    }

    @Test
    void comparesAgainOnlyWhenALeaderHasConfirmed() {
        untold.reread(1, new TreeSet<>(List.of(new NodeId(2))));
        await().atMost(LONG).until(() -> !steps.isEmpty());

        hasLeader.set(true);

        await().atMost(LONG).untilAsserted(() -> assertThat(steps).endsWith("no leader", "confirmed", "here"));
        assertThat(steps).containsOnlyOnce("here").doesNotContain("elsewhere");
    }

    @Test
    void answersItsOwnResyncWithNone() {
        hasLeader.set(true);

        untold.reread(1, new TreeSet<>(List.of(SELF)));
        untold.outcomeIsUnknown();

        await().atMost(LONG).untilAsserted(() -> assertThat(steps).startsWith("confirmed", "elsewhere"));
    }
}
