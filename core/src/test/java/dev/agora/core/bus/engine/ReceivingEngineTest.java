package dev.agora.core.bus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bus.engine.MemberFact.Standing;
import dev.agora.core.bus.engine.ReceiveEffect.Counted;
import dev.agora.core.bus.engine.ReceiveEffect.Deliver;
import dev.agora.core.bus.engine.ReceiveEffect.Fetch;
import dev.agora.core.bus.engine.ReceiveEffect.Followed;
import dev.agora.core.bus.engine.ReceiveEffect.Hello;
import dev.agora.core.bus.engine.ReceiveEffect.Missing;
import dev.agora.core.bus.engine.ReceiveEffect.Reread;
import dev.agora.core.bus.engine.ReceiveEffect.Resync;
import dev.agora.core.event.EventBatch;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The engine's rules one by one: proof and baseline, quiet losses, whom to ask, restarts and convictions. */
class ReceivingEngineTest {
    private static final long HEARTBEAT = 1_000_000_000L;
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId THREE = new NodeId(3);
    private static final BootId BOOT = new BootId(1, 1);
    private static final BootId NEXT_BOOT = new BootId(1, 2);

    private final ReceivingEngine engine = new ReceivingEngine(HEARTBEAT, BusBounds.STANDARD, RandomSource.seeded(1));
    private long nowNanos;
    private long position;

    @Test
    void followsAStartFromThePositionThatItsHelloTells() {
        give(frame(BOOT, 3));
        Hello hello = only(Hello.class, live(BOOT));

        assertThat(answer(hello, BOOT, 1, 3))
                .contains(new Followed(ONE, BOOT, 1, 3))
                .contains(new Resync(ONE, "node 1 had published 3 frames before it was followed"))
                .noneMatch(Deliver.class::isInstance);
        assertThat(give(frame(BOOT, 4))).anyMatch(Deliver.class::isInstance);
    }

    @Test
    void believesNoHelloWithAnotherRandom() {
        Hello hello = only(Hello.class, live(BOOT));

        assertThat(step(new ReceiveEvent.HelloAnswered(ONE, hello.random() + 1, BOOT, 1, 0)))
                .isEmpty();
        assertThat(give(frame(BOOT, 1))).isEmpty();
        assertThat(answer(hello, BOOT, 1, 0)).anyMatch(Deliver.class::isInstance);
    }

    @Test
    void takesTheProofOfGossipWhenNoHelloIsAnsweredForTwoHeartbeats() {
        List<ReceiveEffect> effects = new ArrayList<>(live(BOOT));
        for (int ticks = 0; ticks < 20; ticks++) {
            failHellos(effects);
            nowNanos += HEARTBEAT / 8;
            effects.addAll(step(new ReceiveEvent.Tick(position)));
        }

        assertThat(effects).contains(new Followed(ONE, BOOT, 0, 0));
        assertThat(give(frame(BOOT, 1))).anyMatch(Deliver.class::isInstance);
    }

    /** Guarantee B2, the origin's part of the 1.5 heartbeats. Method: news at each tick after the hello before. */
    @Test
    void tellsWhatItPublishedWithinAHeartbeat() {
        follow();
        for (int phase = 0; phase < 20; phase++) {
            answeredHellos(phase);
            position++;

            assertThat(answeredHellos(8)).as("phase %d", phase).isOne();
        }
    }

    /** Guarantee B2, the receiver's part. A position is told once, so it must not be forgotten behind an earlier one. */
    @Test
    void missesWhatItWasToldOfAQuarterOfAHeartbeatLater() {
        follow();
        step(new ReceiveEvent.Told(ONE, BOOT, 1, false));
        step(new ReceiveEvent.Told(ONE, BOOT, 2, false));
        give(frame(BOOT, 1));

        nowNanos += HEARTBEAT / 4;

        assertThat(step(new ReceiveEvent.Tick(position))).contains(new Missing(ONE, 2, 2));
    }

    @Test
    void tellsAgainWhenAHelloFailed() {
        follow();
        position++;
        for (int ticks = 0; ticks < 8; ticks++) {
            failHellos(tick());
        }

        assertThat(answeredHellos(8)).isOne();
    }

    @Test
    void callsRarelyWithoutNews() {
        follow();
        answeredHellos(1);

        assertThat(answeredHellos(8 * 40)).isEqualTo(10);
    }

    /** The answer to a call tells the position too; that of an urgent call is not read. */
    @ParameterizedTest
    @CsvSource({"false, 0", "true, 3"})
    void leavesItsNewsToAPeerThatCalls(boolean isUrgent, int expected) {
        follow();
        answeredHellos(1);
        int hellos = 0;
        for (int calls = 0; calls < 4; calls++) {
            position++;
            step(new ReceiveEvent.Told(ONE, BOOT, 0, isUrgent));
            hellos += answeredHellos(7);
        }

        assertThat(hellos).isEqualTo(expected);
    }

    /** Lets so many eighths of a heartbeat pass; returns how many hellos were made. */
    private int answeredHellos(int ticks) {
        int hellos = 0;
        for (int passed = 0; passed < ticks; passed++) {
            for (ReceiveEffect effect : tick()) {
                if (effect instanceof Hello hello) {
                    answer(hello, BOOT, 1, 0);
                    hellos++;
                }
            }
        }
        return hellos;
    }

    private List<ReceiveEffect> tick() {
        nowNanos += HEARTBEAT / 8;
        return step(new ReceiveEvent.Tick(position));
    }

    @Test
    void asksAtOnceWhatAnUrgentPositionShowsMissing() {
        follow();

        assertThat(step(new ReceiveEvent.Told(ONE, BOOT, 2, true)))
                .contains(new Missing(ONE, 1, 2), new Fetch(ONE, ONE, BOOT, 1, 2));
    }

    @Test
    void asksAllPositionsAtOnceWhenFramesMayHaveBeenMissed() {
        follow();
        nowNanos += HEARTBEAT / 4;
        Hello hello = only(Hello.class, step(new ReceiveEvent.MaybeMissed()));

        assertThat(answer(hello, BOOT, 1, 5)).contains(new Fetch(ONE, ONE, BOOT, 1, 5));
    }

    @Test
    void asksTheOriginThenThePeersAndResyncsWhenNobodyHasIt() {
        follow();
        members(fact(ONE, BOOT, Standing.LIVE), fact(THREE, new BootId(3, 3), Standing.LIVE));
        Fetch first = only(Fetch.class, step(new ReceiveEvent.Told(ONE, BOOT, 2, true)));
        assertThat(first.asked()).isEqualTo(ONE);

        Fetch second = only(Fetch.class, step(new ReceiveEvent.FetchFailed(first, "timeout")));
        assertThat(second.asked()).isEqualTo(THREE);
        assertThat(fetched(second, frame(BOOT, 1).frame())).anyMatch(Deliver.class::isInstance);
        Fetch third = new Fetch(ONE, ONE, BOOT, 2, 2);
        Fetch fourth = only(Fetch.class, fetched(third));
        assertThat(fourth.asked()).isEqualTo(THREE);

        assertThat(fetched(fourth))
                .contains(
                        new Resync(
                                ONE,
                                "no node has frame 2: its origin skipped the number to ask for a resync, or the frame is too old"));
    }

    @Test
    void asksForMoreFramesWhileAnswersComeQuickly() {
        follow();
        Fetch first = only(Fetch.class, step(new ReceiveEvent.Told(ONE, BOOT, 10_000, true)));
        Fetch second = only(Fetch.class, fetchedAfter(HEARTBEAT / 100, first));
        Fetch third = only(Fetch.class, fetchedAfter(HEARTBEAT * 3 / 4, second));

        assertThat(List.of(first, second, third))
                .extracting(fetch -> fetch.to() - fetch.from() + 1)
                .containsExactly(64L, 256L, 128L);
    }

    @Test
    void asksNoNodeAgainThatOwesAnAnswer() {
        follow();
        members(fact(ONE, BOOT, Standing.LIVE), fact(THREE, new BootId(3, 3), Standing.LIVE));
        List<ReceiveEffect> effects = new ArrayList<>(step(new ReceiveEvent.Told(ONE, BOOT, 2, true)));

        effects.addAll(ticks(15));

        assertThat(effects)
                .filteredOn(Fetch.class::isInstance)
                .containsExactly(new Fetch(ONE, ONE, BOOT, 1, 2), new Fetch(THREE, ONE, BOOT, 1, 2));
        assertThat(fetchedAfter(0, only(Fetch.class, effects)))
                .filteredOn(Deliver.class::isInstance)
                .hasSize(2);
    }

    @Test
    void resyncsAfterTwoHeartbeatsThoughAnAnswerIsOwed() {
        follow();
        step(new ReceiveEvent.Told(ONE, BOOT, 2, true));

        assertThat(ticks(17))
                .contains(new Resync(ONE, "frame 1 was not had within two heartbeats: node 1 has not answered yet"));
        step(new ReceiveEvent.Told(ONE, BOOT, 3, true));
        assertThat(ticks(17))
                .filteredOn(Resync.class::isInstance)
                .singleElement()
                .asString()
                .contains("frame 3 was not had", "node 1 has not answered an earlier question yet");
    }

    @Test
    void waitsLongerForANodeWhoseLastAnswerWasSlow() {
        follow();
        members(fact(ONE, BOOT, Standing.LIVE), fact(THREE, new BootId(3, 3), Standing.LIVE));
        fetchedAfter(HEARTBEAT * 3 / 4, only(Fetch.class, step(new ReceiveEvent.Told(ONE, BOOT, 1_000, true))));

        assertThat(ticks(8)).noneMatch(Fetch.class::isInstance);
    }

    /** A quick fetch shows a link with room, so the coordinator itself is slow and the fetch is worth its bytes. */
    @ParameterizedTest
    @CsvSource({"10, true", "400, false"})
    void fetchesWhatTheCoordinatorStillBringsOnlyOverAQuickLink(long fetchMillis, boolean fetches) {
        follow();
        fetchedAfter(fetchMillis * 1_000_000, only(Fetch.class, step(new ReceiveEvent.Told(ONE, BOOT, 10, true))));
        step(new ReceiveEvent.Told(ONE, BOOT, 100, false));
        List<ReceiveEffect> effects = new ArrayList<>();

        for (long sequence = 1; sequence <= 40; sequence++) {
            give(frame(BOOT, sequence));
            effects.addAll(tick());
        }

        assertThat(effects.stream().anyMatch(Fetch.class::isInstance)).isEqualTo(fetches);
    }

    @Test
    void fetchesOverASlowLinkWhenTheCoordinatorOnlyRepeatsItself() {
        follow();
        fetchedAfter(HEARTBEAT / 2, only(Fetch.class, step(new ReceiveEvent.Told(ONE, BOOT, 10, true))));
        step(new ReceiveEvent.Told(ONE, BOOT, 11, false));
        List<ReceiveEffect> effects = new ArrayList<>();

        for (int ticks = 0; ticks < 9; ticks++) {
            give(frame(BOOT, 1));
            effects.addAll(tick());
        }

        assertThat(effects).contains(new Fetch(ONE, ONE, BOOT, 11, 11));
    }

    @Test
    void blamesNoCoordinatorForANumberThatTheOriginSkipped() {
        follow();

        fetched(only(Fetch.class, step(new ReceiveEvent.Told(ONE, BOOT, 1, true))));

        assertThat(engine.views().getFirst().lastLossNanos()).isEmpty();
    }

    @Test
    void blamesTheCoordinatorOnlyWhenTheFetchedFrameComesFirst() {
        follow();
        Fetch needless = only(Fetch.class, give(frame(BOOT, 2)));
        give(frame(BOOT, 1));
        fetched(needless, frame(BOOT, 1).frame());
        assertThat(engine.views().getFirst().lastLossNanos()).isEmpty();

        fetched(only(Fetch.class, give(frame(BOOT, 4))), frame(BOOT, 3).frame());

        assertThat(engine.views().getFirst().lastLossNanos()).isPresent();
    }

    @Test
    void resyncsAfterTwoHeartbeatsAndReleasesWhatItHeldInOrder() {
        follow();
        give(frame(BOOT, 5));
        Fetch fetch = new Fetch(ONE, ONE, BOOT, 1, 4);
        give(frame(BOOT, 3));
        nowNanos += 2 * HEARTBEAT + 1;

        List<ReceiveEffect> effects = step(new ReceiveEvent.FetchFailed(fetch, "timeout"));

        assertThat(effects)
                .startsWith(
                        new Resync(ONE, "frame 1 was not had within two heartbeats: node 1 did not answer: timeout"))
                .filteredOn(Deliver.class::isInstance)
                .containsExactly(
                        new Deliver(ONE, BOOT, EventBatch.of(3, List.of())),
                        new Deliver(ONE, BOOT, EventBatch.of(5, List.of())));
    }

    @Test
    void resyncsWhenTheOriginRestartedAndRefusesItsFormerFrames() {
        follow();
        assertThat(live(NEXT_BOOT)).isEmpty();
        nowNanos += HEARTBEAT / 8;
        Hello hello = only(Hello.class, step(new ReceiveEvent.Tick(position)));

        assertThat(answer(hello, NEXT_BOOT, 2, 0)).contains(new Resync(ONE, "node 1 restarted"));
        assertThat(give(frame(BOOT, 1))).containsExactly(new ReceiveEffect.Counted(BusCounter.UNPROVEN, 1));
        assertThat(give(frame(NEXT_BOOT, 1))).anyMatch(Deliver.class::isInstance);
        assertThat(engine.epochBeside(ONE, NEXT_BOOT)).isEqualTo(1);
        assertThat(engine.epochBeside(ONE, new BootId(1, 3))).isEqualTo(2);
    }

    @Test
    void resyncsOnConvictionYetFollowsOnWhoLivesAllTheSame() {
        follow();

        assertThat(members(fact(ONE, BOOT, Standing.GONE))).contains(new Resync(ONE, "node 1 is GONE"));
        assertThat(give(frame(BOOT, 1))).anyMatch(Deliver.class::isInstance);
        nowNanos += 11 * HEARTBEAT;
        assertThat(step(new ReceiveEvent.Tick(position)))
                .contains(new Resync(ONE, "node 1 was heard after its conviction and is silent now"));
        assertThat(members()).isEmpty();
        assertThat(give(frame(BOOT, 2))).isEmpty();
    }

    @Test
    void resyncsWhenAConvictedNodeIsBack() {
        follow();
        members(fact(ONE, BOOT, Standing.GONE));

        assertThat(only(Resync.class, live(BOOT)).reason()).contains("front ends may have come and gone");
    }

    @Test
    void resyncsOnlyAfterALongStandstill() {
        follow();
        tick();

        nowNanos += 4 * HEARTBEAT;
        assertThat(tick()).noneMatch(Resync.class::isInstance);
        nowNanos += 6 * HEARTBEAT;
        assertThat(only(Resync.class, tick()).reason()).startsWith("this node stood still");
    }

    @Test
    void restsOnlyWhileNothingWaitsForTimeToPass() {
        follow();
        tick();
        assertThat(engine.restNanos()).isEqualTo(HEARTBEAT);

        step(new ReceiveEvent.Told(ONE, BOOT, 1, false));
        assertThat(engine.restNanos()).isZero();
        tick();
        assertThat(engine.restNanos()).isZero();
    }

    @Test
    void deliversNoRecordedFrameOfAForgottenNode() {
        follow();
        give(frame(BOOT, 1));
        members();

        assertThat(give(frame(BOOT, 1))).noneMatch(Deliver.class::isInstance);
        assertThat(answer(only(Hello.class, live(BOOT)), BOOT, 1, 1)).noneMatch(Deliver.class::isInstance);
        assertThat(give(frame(BOOT, 2))).anyMatch(Deliver.class::isInstance);
    }

    @Test
    void letsListenersRereadOnceForAllResyncsThatComeTogether() {
        follow();
        List<ReceiveEffect> effects = new ArrayList<>(members(fact(ONE, BOOT, Standing.GONE)));
        effects.addAll(step(new ReceiveEvent.TruthReplaced(new NodeId(2), "a snapshot was installed")));
        for (int ticks = 0; ticks < 12; ticks++) {
            nowNanos += HEARTBEAT / 8;
            effects.addAll(step(new ReceiveEvent.Tick(position)));
        }

        assertThat(effects).filteredOn(Resync.class::isInstance).hasSize(2);
        Reread reread = only(Reread.class, effects);
        assertThat(reread.origins()).containsExactly(ONE, new NodeId(2));
    }

    @Test
    void keepsFramesForPeersWithinItsBounds() {
        FrameRings rings = new FrameRings(new BusBounds(1, 1, 1, 1, 3, 40));
        for (long sequence = 1; sequence <= 5; sequence++) {
            rings.add(frame(BOOT, sequence).frame());
        }

        assertThat(rings.range(ONE, BOOT, 3, 5, 1000)).hasSize(3);
        assertThat(rings.range(ONE, BOOT, 2, 5, 1000)).isEmpty();
        assertThat(rings.range(ONE, NEXT_BOOT, 3, 5, 1000)).isEmpty();
        rings.add(new Frame(THREE, new BootId(3, 3), EventBatch.of(1, List.of()), new byte[20]));
        assertThat(rings.bytes()).isEqualTo(40);
        assertThat(rings.range(THREE, new BootId(3, 3), 1, 1, 1000)).hasSize(1);
    }

    private void follow() {
        answer(only(Hello.class, live(BOOT)), BOOT, 1, 0);
        assertThat(engine.views()).hasSize(1).allMatch(view -> BOOT.equals(view.boot()));
    }

    private List<ReceiveEffect> live(BootId boot) {
        return members(fact(ONE, boot, Standing.LIVE));
    }

    private List<ReceiveEffect> members(MemberFact... facts) {
        return step(new ReceiveEvent.Members(List.of(facts)));
    }

    @Test
    void countsAnEventOfAnUnknownKindOnceHoweverOftenItsFrameComes() {
        follow();
        ReceiveEvent.Came ahead =
                new ReceiveEvent.Came(new Frame(ONE, BOOT, new EventBatch(2, 1, List.of(), 1, 0), new byte[10]));
        Counted skipped = new Counted(BusCounter.SKIPPED, 1);

        assertThat(give(ahead)).doesNotContain(skipped);
        assertThat(give(frame(BOOT, 1))).containsOnlyOnce(skipped);
        assertThat(give(ahead)).doesNotContain(skipped);
    }

    private List<ReceiveEffect> answer(Hello hello, BootId boot, long epoch, long last) {
        return step(new ReceiveEvent.HelloAnswered(hello.node(), hello.random(), boot, epoch, last));
    }

    private List<ReceiveEffect> fetched(Fetch fetch, Frame... frames) {
        return step(new ReceiveEvent.Fetched(fetch, List.of(frames)));
    }

    /** Answers with all frames that were asked for. */
    private List<ReceiveEffect> fetchedAfter(long tookNanos, Fetch fetch) {
        nowNanos += tookNanos;
        return fetched(
                fetch,
                LongStream.rangeClosed(fetch.from(), fetch.to())
                        .mapToObj(sequence -> frame(BOOT, sequence).frame())
                        .toArray(Frame[]::new));
    }

    private List<ReceiveEffect> ticks(int count) {
        List<ReceiveEffect> effects = new ArrayList<>();
        for (int passed = 0; passed < count; passed++) {
            effects.addAll(tick());
        }
        return effects;
    }

    private void failHellos(List<ReceiveEffect> effects) {
        effects.stream()
                .filter(Hello.class::isInstance)
                .map(Hello.class::cast)
                .forEach(hello -> step(new ReceiveEvent.HelloFailed(hello.node(), hello.random(), "timeout")));
    }

    private List<ReceiveEffect> give(ReceiveEvent.Came came) {
        return step(came);
    }

    private List<ReceiveEffect> step(ReceiveEvent event) {
        return engine.step(event, nowNanos);
    }

    private static ReceiveEvent.Came frame(BootId boot, long sequence) {
        return new ReceiveEvent.Came(new Frame(ONE, boot, EventBatch.of(sequence, List.of()), new byte[10]));
    }

    private static MemberFact fact(NodeId node, BootId boot, Standing standing) {
        return new MemberFact(node, boot, standing, 0, "is " + standing);
    }

    private static <T extends ReceiveEffect> T only(Class<T> kind, List<ReceiveEffect> effects) {
        List<T> found =
                effects.stream().filter(kind::isInstance).map(kind::cast).toList();
        assertThat(found).as("%s in %s", kind.getSimpleName(), effects).hasSizeGreaterThanOrEqualTo(1);
        return found.getFirst();
    }
}
