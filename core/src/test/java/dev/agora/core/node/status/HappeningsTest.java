package dev.agora.core.node.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.bus.BusHealth;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.gossip.engine.Accusation;
import dev.agora.core.gossip.engine.Silence;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipEvent;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.push.TestMembers;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.CoordinatorHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node remembers of the cluster, as this test tells it. */
final class HappeningsTest {
    private static final Instant NOW = Instant.parse("2026-12-21T10:00:00Z");
    private static final Member MEMBER = new TestMembers(7).view().self();

    private Optional<NodeId> leader = Optional.empty();
    private CoordinatorHealth coordinator = new CoordinatorHealth.Down("not reached yet", NOW);
    private Instant now = NOW;
    private final WallClock clock = () -> now;
    private final Happenings happenings =
            new Happenings(() -> leader, () -> new BusHealth("Nats", coordinator, List.of(), ""), clock);

    @AfterEach
    void close() {
        happenings.close();
    }

    private List<String> texts() {
        return happenings
                .json()
                .valueStream()
                .map(row -> row.path("text").asText())
                .toList();
    }

    @Test
    void tellsWhyANodeIsDownAndSinceWhen() {
        happenings.moved(new MembershipEvent.Joined(MEMBER));
        Accusation silence = new Accusation(
                List.of(new NodeId(9)), Optional.of(new Silence(9.1, 3, true, Duration.ofMillis(2800), List.of(), 0)));
        Member dead = new Member(MEMBER.id(), MEMBER.boot(), MemberState.DOWN, MEMBER.metadata());
        happenings.moved(new MembershipEvent.StateMoved(dead, MemberState.SUSPECT, "phi 9.1", silence));

        JsonNode latest = happenings.json().path(0);
        assertThat(latest.path("node").asInt()).isEqualTo(7);
        assertThat(latest.path("text").asText())
                .isEqualTo("is down: nothing was heard of it for 2.8 s, and its connections broke");
        assertThat(happenings.state(MEMBER.id()))
                .hasValueSatisfying(state -> assertThat(state.reason())
                        .hasValue("nothing was heard of it for 2.8 s, and its connections broke"));
        assertThat(happenings.state(new NodeId(8))).isEmpty();
    }

    @Test
    void namesNoSilenceOfANodeThatHasJustCrashed() {
        var silence = new Silence(0.1, 0, true, Duration.ofMillis(20), List.of(), 0);
        Member suspect = new Member(MEMBER.id(), MEMBER.boot(), MemberState.SUSPECT, MEMBER.metadata());

        happenings.moved(new MembershipEvent.StateMoved(
                suspect, MemberState.ALIVE, "", new Accusation(List.of(new NodeId(9)), Optional.of(silence))));

        assertThat(happenings.json().path(0).path("text").asText()).isEqualTo("does not answer: its connections broke");
    }

    @Test
    void tellsOfALeaderAndACoordinatorOnlyWhenTheyChange() {
        happenings.look();
        leader = Optional.of(new NodeId(7));
        coordinator = new CoordinatorHealth.Up(NOW);
        happenings.look();
        happenings.look();
        coordinator = new CoordinatorHealth.Down("no server answers", NOW);
        happenings.look();

        assertThat(texts())
                .containsExactly(
                        "the coordinator Nats is down: no server answers.", "the coordinator Nats is up.", "leads");
    }

    @Test
    void leavesDailyBusinessOutAndKeepsAFewHundred() {
        happenings.published(new ClusterEvent.CredentialRevoked(new AccountId(1)));
        assertThat(texts()).isEmpty();

        for (int block = 0; block < 1000; block++) {
            happenings.published(new ClusterEvent.AddressUnblocked("192.0.2." + block % 250 + "/32", block));
        }
        assertThat(texts()).hasSize(300);
    }

    @Test
    void countsOnlyRecentConvictions() {
        for (MemberState state : List.of(MemberState.DOWN, MemberState.DOWN, MemberState.SUSPECT, MemberState.DOWN)) {
            now = now.plusSeconds(25);
            happenings.moved(new MembershipEvent.StateMoved(
                    new Member(MEMBER.id(), MEMBER.boot(), state, MEMBER.metadata()),
                    MemberState.ALIVE,
                    "",
                    new Accusation(List.of(), Optional.empty())));
        }

        assertThat(happenings.downs(MEMBER.id(), Duration.ofMinutes(1))).isEqualTo(2);
        assertThat(happenings.downs(new NodeId(8), Duration.ofMinutes(1))).isZero();
    }

    @ParameterizedTest
    @CsvSource({"DOWN", "STOPPED", "LEFT"})
    void saysOfNoAbsentNodeThatItHasJoined(MemberState state) {
        happenings.moved(new MembershipEvent.Joined(new Member(MEMBER.id(), MEMBER.boot(), state, MEMBER.metadata())));

        assertThat(texts()).isEmpty();
        assertThat(happenings.state(MEMBER.id())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "14, false"})
    void takesOnlyConnectionsThatBrokeAtOnceForACrash(int silentSeconds, boolean isCrash) {
        Silence silence = new Silence(9, 1, true, Duration.ofSeconds(silentSeconds), List.of(), 0);
        Member dead = new Member(MEMBER.id(), MEMBER.boot(), MemberState.DOWN, MEMBER.metadata());

        happenings.moved(new MembershipEvent.StateMoved(
                dead, MemberState.SUSPECT, "", new Accusation(List.of(), Optional.of(silence))));

        assertThat(happenings.state(MEMBER.id()).orElseThrow().isCrash()).isEqualTo(isCrash);
    }
}
