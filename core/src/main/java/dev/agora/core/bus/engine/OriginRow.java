package dev.agora.core.bus.engine;

import dev.agora.core.bus.engine.MemberFact.Standing;
import dev.agora.core.bus.engine.TrackerEffect.Gap;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tracks one peer: its membership state, the start whose frames are accepted, the missing frames, and their repair.
 * Confined to the bus lane.
 */
final class OriginRow {
    private static final int SILENT_HEARTBEATS = 10;
    /** A front end needs longer than this to join, to change something and to end. */
    private static final long LONG_PAUSE_NANOS = 5_000_000_000L;

    private final ReceivingParts parts;
    private final NodeId node;
    private final Hellos hellos;
    private final Starts starts = new Starts();
    private MemberFact fact;
    private boolean isSeen;
    private OriginTracker tracker;
    private FetchPlan plan;
    private Claim claim;
    private boolean believesAtOnce;
    private OptionalLong heardWhileGone = OptionalLong.empty();
    private OptionalLong doubtSinceNanos = OptionalLong.empty();
    /** When a fetch last brought a frame before the coordinator did. */
    private OptionalLong lastLossNanos = OptionalLong.empty();

    private OptionalLong lastFrameNanos = OptionalLong.empty();
    private long repaired;
    private long resyncs;
    private long duplicates;
    private long refused;

    OriginRow(ReceivingParts parts, NodeId node) {
        this.parts = parts;
        this.node = node;
        this.hellos = new Hellos(node, parts.heartbeatNanos(), parts.random(), parts.effects());
        this.fact = new MemberFact(node, new BootId(0, 0), Standing.LEFT, 0, "not seen yet");
        this.tracker = new OriginTracker(1, parts.bounds());
        this.plan = new FetchPlan(node, parts.heartbeatNanos());
        this.claim = noClaim();
    }

    /** A claimed frame should arrive within a quarter of a heartbeat. */
    private Claim noClaim() {
        return new Claim(parts.heartbeatNanos() / 4);
    }

    boolean isLive() {
        return fact.standing() == Standing.LIVE;
    }

    /**
     * Whether a start of it is proven and it is a member, so that its frames count; also when it is convicted, for it may live beyond a
     * link that is cut.
     */
    boolean counts(BootId start) {
        return isMember() && starts.isFollowed(start);
    }

    private boolean isMember() {
        return fact.standing() != Standing.LEFT;
    }

    /** Whether the frame belongs to an earlier start of the peer. */
    boolean isPast(Frame frame) {
        return starts.isPast(frame);
    }

    /** Counts a frame that was refused although its seal fits: it belongs to an earlier start. */
    void refused() {
        refused++;
        parts.effects().count(BusCounter.UNPROVEN, 1);
    }

    /** Takes the peer's present membership state. */
    void member(MemberFact now, long nowNanos) {
        MemberFact before = fact;
        fact = now;
        if (!isLive()) {
            gone(before, nowNanos);
            return;
        }
        isSeen = true;
        heardWhileGone = OptionalLong.empty();
        if (starts.isFollowed(now.boot())) {
            doubtSinceNanos = OptionalLong.empty();
            claim.said(now.position(), tracker.highest(), nowNanos);
        } else if (doubtSinceNanos.isEmpty()) {
            doubtSinceNanos = OptionalLong.of(nowNanos);
            hellos.soon(nowNanos);
        }
        if (before.standing() == Standing.GONE && before.boot().equals(now.boot())) {
            // Gossip does not tell of front ends that came and went on the other side of a partition (ADR 72).
            resync("node " + node + " is back, and front ends may have come and gone meanwhile", nowNanos);
        }
        if (before.standing() != Standing.LIVE) {
            hellos.soon(nowNanos);
            release(nowNanos);
        }
    }

    /** The peer is not live, so it may have committed changes that it never published. Listeners must resync. */
    private void gone(MemberFact before, long nowNanos) {
        boolean isNews = !isSeen || before.standing() == Standing.LIVE;
        isSeen = true;
        boolean ranOn = isMember() && (!fact.boot().equals(before.boot()) || fact.position() > before.position());
        if (isNews) {
            lost("node " + node + " " + fact.why(), nowNanos);
        } else if (ranOn) {
            lost("node " + node + " ran on while it did not count: it " + fact.why(), nowNanos);
        }
    }

    /** The peer called and told its position. */
    void called(ReceiveEvent.Told told, long nowNanos) {
        if (!told.urgent() && counts(told.boot())) { // Who calls urgently does not read the answer.
            hellos.called(nowNanos);
        }
        told(told, nowNanos);
    }

    private void told(ReceiveEvent.Told told, long nowNanos) {
        heard(nowNanos);
        if (!counts(told.boot())) {
            inDoubt(nowNanos);
        } else if (told.urgent()) {
            run(tracker.reached(told.last()), nowNanos);
            mend(nowNanos);
        } else {
            claim.said(told.last(), tracker.highest(), nowNanos);
        }
    }

    /** A frame or a call came from a boot id that is not followed. */
    void inDoubt(long nowNanos) {
        if (isMember()) {
            hellos.soon(nowNanos);
        }
    }

    /** Frames may have been missed, so the position in the peer's next answer is acted on without a wait. */
    void maybeMissed(long nowNanos) {
        believesAtOnce = true;
        inDoubt(nowNanos);
    }

    void helloAnswered(ReceiveEvent.HelloAnswered answer, long nowNanos) {
        if (!hellos.answered(answer.random(), nowNanos) || !isMember()) {
            return;
        }
        heard(nowNanos);
        if (!starts.isFollowed(answer.boot())) {
            follow(answer.boot(), answer.epoch(), answer.last(), nowNanos);
            return;
        }
        if (starts.learn(answer.epoch())) {
            resync("node " + node + " ran before it was followed", nowNanos);
        }
        if (doubtSinceNanos.isPresent()) {
            doubtSinceNanos = OptionalLong.of(nowNanos);
        }
        told(new ReceiveEvent.Told(node, answer.boot(), answer.last(), believesAtOnce), nowNanos);
        believesAtOnce = false;
    }

    void helloFailed(ReceiveEvent.HelloFailed failed) {
        hellos.failed(failed.random(), failed.why());
    }

    /** A frame of the start that counts came. */
    void came(Frame frame, long nowNanos) {
        heard(nowNanos);
        claim.brought(frame.sequence(), nowNanos);
        arrived(frame, nowNanos);
        mend(nowNanos);
    }

    void fetched(ReceiveEvent.Fetched answer, long nowNanos) {
        if (!starts.isFollowed(answer.fetch().boot())) {
            return;
        }
        boolean found = false;
        for (Frame frame : answer.frames()) {
            if (frame.origin().equals(node) && starts.isFollowed(frame.boot())) {
                found |= frame.sequence() == answer.fetch().from();
                if (tracker.lacks(frame.sequence())) {
                    // A gap alone blames nobody: the origin may have skipped the number.
                    lastLossNanos = OptionalLong.of(nowNanos);
                }
                arrived(frame, nowNanos);
            }
        }
        plan.answered(answer.fetch().asked(), found ? answer.frames().size() : 0, nowNanos);
        mend(nowNanos);
    }

    void fetchFailed(ReceiveEvent.FetchFailed failed, long nowNanos) {
        if (starts.isFollowed(failed.fetch().boot())) {
            plan.failed(failed.fetch().asked(), failed.why());
            mend(nowNanos);
        }
    }

    /** This node stood still for a while. */
    void postpone(long pauseNanos, long nowNanos) {
        plan.postpone(pauseNanos);
        if (isLive() && pauseNanos > LONG_PAUSE_NANOS) {
            resync("this node stood still, and front ends may have come and gone meanwhile", nowNanos);
        }
    }

    /** Time passed; this node has published up to {@code position}, and has so many peers. */
    void tick(long position, int peers, long nowNanos) {
        if (!isLive()) {
            tickWhileGone(nowNanos);
            return;
        }
        if (doubtSinceNanos.isPresent() || starts.epoch() == 0) {
            hellos.tickEachHeartbeat(nowNanos);
        } else {
            hellos.tick(position, peers, nowNanos);
        }
        long doubtNanos = nowNanos - doubtSinceNanos.orElse(nowNanos);
        if (doubtNanos > 2 * parts.heartbeatNanos() && !hellos.trouble().isEmpty() && !starts.isFormer(fact.boot())) {
            follow(fact.boot(), 0, fact.position(), nowNanos);
        }
        ripenClaim(nowNanos);
        mend(nowNanos);
    }

    /** Whether, after a tick, nothing but a rare hello waits for time to pass. */
    boolean isQuiet() {
        if (!isLive()) {
            return heardWhileGone.isEmpty() && !hellos.isWanted();
        }
        boolean isFollowed = doubtSinceNanos.isEmpty() && starts.epoch() != 0;
        return isFollowed && hellos.isQuiet() && tracker.gap().isEmpty() && claim.last() <= tracker.highest();
    }

    private void tickWhileGone(long nowNanos) {
        if (heardWhileGone.isEmpty()) {
            hellos.tickSlowly(nowNanos);
            return;
        }
        hellos.tickEachHeartbeat(nowNanos);
        ripenClaim(nowNanos);
        mend(nowNanos);
        if (nowNanos - heardWhileGone.getAsLong() > SILENT_HEARTBEATS * parts.heartbeatNanos()) {
            heardWhileGone = OptionalLong.empty();
            lost("node " + node + " was heard after its conviction and is silent now", nowNanos);
        }
    }

    /** A sign of life. */
    private void heard(long nowNanos) {
        if (!isLive()) {
            heardWhileGone = OptionalLong.of(nowNanos);
        }
    }

    /** Highest epoch seen of it in another start than the given one; 0 when none. */
    long epochBeside(BootId start) {
        return starts.epochBeside(start);
    }

    PeerView view() {
        return new PeerView(
                node,
                fact.standing(),
                fact.why(),
                starts.followed(),
                tracker.next() - 1,
                Math.max(tracker.highest(), claim.last()),
                plan.gapSinceNanos(),
                plan.words(),
                lastFrameNanos,
                hellos.answeredNanos(),
                hellos.roundTripNanos(),
                hellos.trouble(),
                lastLossNanos,
                new PeerView.PeerCounts(repaired, resyncs, duplicates, refused));
    }

    /** Follows a start that is proven to run, from its position on. What it published or committed before is covered by a Resync. */
    private void follow(BootId start, long startEpoch, long baseline, long nowNanos) {
        if (starts.followed() != null) {
            lost("node " + node + " restarted", nowNanos);
        } else if (baseline > 0 || startEpoch > 1) {
            resync("node " + node + " had published " + baseline + " frames before it was followed", nowNanos);
        }
        starts.follow(start, startEpoch, baseline == 0);
        tracker = new OriginTracker(baseline + 1, parts.bounds());
        plan = new FetchPlan(node, parts.heartbeatNanos());
        claim = noClaim();
        believesAtOnce = false;
        doubtSinceNanos = start.equals(fact.boot()) ? OptionalLong.empty() : OptionalLong.of(nowNanos);
        parts.effects().add(new ReceiveEffect.Followed(node, start, startEpoch, baseline));
        release(nowNanos);
    }

    private void release(long nowNanos) {
        BootId start = starts.followed();
        if (start != null) {
            parts.unproven().release(node, start).forEach(frame -> arrived(frame, nowNanos));
            mend(nowNanos);
        }
    }

    /** Causes a Resync and releases the held frames: the missing ones cannot be had, or the peer may have committed changes that it never published. */
    private void lost(String why, long nowNanos) {
        if (starts.followed() == null) {
            resync(why, nowNanos);
        } else {
            run(tracker.giveUp(why), nowNanos);
        }
        plan.mended();
    }

    /** On a slow link a fetch would halve the speed of a coordinator that is still bringing the same frames. */
    private void ripenClaim(long nowNanos) {
        boolean isOnItsWay = plan.isSlow() && claim.isFedSince(nowNanos - parts.heartbeatNanos());
        if (claim.isRipe(tracker.highest(), nowNanos) && !isOnItsWay) {
            run(tracker.reached(claim.last()), nowNanos);
        }
    }

    private void arrived(Frame frame, long nowNanos) {
        lastFrameNanos = OptionalLong.of(nowNanos);
        parts.effects().count(BusCounter.RECEIVED, 1);
        List<TrackerEffect> effects = tracker.arrived(frame);
        if (!(effects.size() == 1 && effects.getFirst() instanceof TrackerEffect.Duplicate)) {
            parts.rings().add(frame);
        }
        run(effects, nowNanos);
    }

    private void run(List<TrackerEffect> effects, long nowNanos) {
        for (TrackerEffect effect : effects) {
            switch (effect) {
                case TrackerEffect.Deliver deliver -> {
                    parts.effects()
                            .add(new ReceiveEffect.Deliver(
                                    node,
                                    deliver.frame().boot(),
                                    deliver.frame().batch()));
                    parts.effects()
                            .count(BusCounter.SKIPPED, deliver.frame().batch().skipped());
                }
                case TrackerEffect.Duplicate _ -> {
                    duplicates++;
                    parts.effects().count(BusCounter.DUPLICATES, 1);
                }
                case Gap gap -> parts.effects().add(new ReceiveEffect.Missing(node, gap.from(), gap.to()));
                case TrackerEffect.Repaired mended -> {
                    repaired += mended.frames();
                    parts.effects().count(BusCounter.REPAIRED, mended.frames());
                }
                case TrackerEffect.Resync resync -> resync(resync.reason(), nowNanos);
            }
        }
    }

    private void resync(String reason, long nowNanos) {
        resyncs++;
        parts.resyncs().resync(node, reason, nowNanos);
    }

    private void mend(long nowNanos) {
        Optional<Gap> gap = tracker.gap();
        BootId start = starts.followed();
        if (gap.isEmpty() || start == null) {
            plan.mended();
            return;
        }
        switch (plan.decide(gap.get(), parts.candidates().apply(node), nowNanos)) {
            case FetchPlan.Decision.Wait _ -> {}
            case FetchPlan.Decision.Ask ask ->
                parts.effects()
                        .add(new ReceiveEffect.Fetch(
                                ask.node(), node, start, gap.get().from(), ask.to()));
            case FetchPlan.Decision.GiveUp giveUp -> lost(giveUp.reason(), nowNanos);
        }
    }
}
