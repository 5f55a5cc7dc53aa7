package dev.agora.core.node.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.membership.SampleMembers;
import dev.agora.core.model.BootId;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.push.TestMembers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** When a node asks for a Resync, with a cluster that finds its leader when the test says so. */
class UntoldChangesTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId WRITER = new NodeId(9);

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

    @ParameterizedTest
    @EnumSource(names = {"DOWN", "STOPPED", "LEFT"})
    void resyncsTheOthersOnceWhenAFrontEndThatWroteDeparts(MemberState state) {
        untold.wrote(WRITER);

        assertThat(resyncsAfterALook(writer(ReplicaKind.NONE, state))).contains("elsewhere");
        assertThat(resyncsAfterALook(writer(ReplicaKind.NONE, state))).doesNotContain("elsewhere");
    }

    @Test
    void resyncsTheOthersAfterAWriteOfAnUnknownNode() {
        untold.wrote(WRITER);

        assertThat(resyncsAfterALook()).contains("elsewhere");
    }

    @ParameterizedTest
    @CsvSource({"NONE, ALIVE", "NONE, SUSPECT", "VOTER, DOWN"})
    void leavesAWriterToGossipWhileGossipTellsOfIt(ReplicaKind kind, MemberState state) {
        untold.wrote(WRITER);

        assertThat(resyncsAfterALook(writer(kind, state))).doesNotContain("elsewhere");
    }

    /** Resyncs are paid in order, so a later one of this node shows that nothing else is owed. */
    private List<String> resyncsAfterALook(Member... others) {
        hasLeader.set(true);
        steps.clear();
        untold.look(new MembershipView(new TestMembers(1).view().self(), List.of(others)));
        untold.reread(new TreeSet<>(List.of(WRITER)));
        await().atMost(LONG).until(() -> steps.contains("here"));
        return steps;
    }

    private static Member writer(ReplicaKind kind, MemberState state) {
        NodeMetadata metadata = SampleMembers.metadata(WRITER, kind, Optional.empty());
        return new Member(WRITER, new BootId(1, 9), state, metadata);
    }

    @Test
    void comparesAgainOnlyWhenALeaderHasConfirmed() {
        untold.reread(new TreeSet<>(List.of(new NodeId(2))));
        await().atMost(LONG).until(() -> !steps.isEmpty());

        hasLeader.set(true);

        await().atMost(LONG).untilAsserted(() -> assertThat(steps).endsWith("no leader", "confirmed", "here"));
        assertThat(steps).containsOnlyOnce("here").doesNotContain("elsewhere");
    }

    @Test
    void answersItsOwnResyncWithNone() {
        hasLeader.set(true);

        untold.reread(new TreeSet<>(List.of(SELF)));
        untold.outcomeIsUnknown();

        await().atMost(LONG).untilAsserted(() -> assertThat(steps).startsWith("confirmed", "elsewhere"));
    }

    @Test
    void resyncsTheOthersEverLessOftenWithoutALeader() {
        untold.outcomeIsUnknown();

        await().atMost(LONG).until(() -> Collections.frequency(steps, "elsewhere") >= 3);
        assertThat(Collections.frequency(steps, "no leader"))
                .as("tries for both Resyncs")
                .isGreaterThanOrEqualTo(6);

        hasLeader.set(true);
        await().atMost(LONG).untilAsserted(() -> assertThat(steps).containsSequence("confirmed", "elsewhere"));
    }
}
