package dev.agora.core.bus;

import dev.agora.core.bus.engine.MemberFact;
import dev.agora.core.bus.engine.PeerView;
import dev.agora.core.bus.engine.ReceiveEvent;
import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipEvent;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.SoleTask;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Passes membership changes to the receiving engine, keeps the health of each peer, and gossips this node's bus
 * position and coordinator state. Runs on a lane of its own, so that it delays no event. Safe for all threads.
 */
final class BusWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(BusWatch.class);
    /** Changes of membership are told at once; a look only keeps what people read. A little less than a half, for ticks are not exact. */
    private static final double HEARTBEATS_BETWEEN_LOOKS = 0.45;
    /** A coordinator needs a moment to connect. Only trouble that lasts longer is logged; the health tells of it at once. */
    private static final Duration GRACE = Duration.ofMillis(1_500);

    private final Lane lane = new Lane("bus-watch");
    private final BusParts parts;
    private final Backends backends;
    private final Receiver receiver;
    private final LongSupplier position;
    private final MemberFacts facts;
    private final PeerWatch peers;
    private final Membership.Registration registration;
    /** On the bus lane: takes this node's place here. */
    private final SoleTask places;

    /** On this lane: looks at the latest sample. */
    private final SoleTask looks = new SoleTask(lane, this::look);

    /** Published by the bus lane to this one; null before the first. */
    private volatile @Nullable Sample sample;

    /** What the engine was told last; confined to this lane, as are the next. */
    private List<MemberFact> told = List.of();

    private long beatNanos;

    /** Words on the coordinator that were logged last. */
    private String announced = "";

    private String remarked = "";

    /** When the coordinator stopped being up; empty while it is. */
    private OptionalLong troubledSince = OptionalLong.empty();

    /** What the bus lane knew at a tick: its peers, this node's last sequence, and whether anything was under way. */
    private record Sample(List<PeerView> peers, long last, boolean isBusy, long nanos) {}

    /** @param position last sequence published, asked on the bus lane */
    BusWatch(BusParts parts, Backends backends, Receiver receiver, LongSupplier position) {
        this.parts = parts;
        this.backends = backends;
        this.receiver = receiver;
        this.position = position;
        this.facts = new MemberFacts(parts.settings().node());
        this.peers = new PeerWatch(parts);
        this.places = new SoleTask(parts.lane(), this::takePlace);
        this.registration = parts.membership().listen(event -> lane.execute(() -> moved(event)));
        this.beatNanos = parts.nanos();
    }

    /** How each other node was heard at the last look. */
    List<PeerHealth> peers() {
        return peers.latest();
    }

    /** The lasting fault with other nodes at the last look. */
    Optional<String> peerFault() {
        return peers.fault();
    }

    /** Tells the others and the log soon how the coordinator is. */
    void describe() {
        places.plan();
    }

    private void takePlace() {
        long last = position.getAsLong();
        lane.execute(() -> describe(last));
    }

    private void moved(MembershipEvent event) {
        facts.note(event);
        tellFacts();
    }

    /** Called on the bus lane after each tick. Takes a sample twice a heartbeat at most. */
    void ticked(boolean isBusy) {
        long now = parts.nanos();
        Sample before = sample;
        if (before == null || heartbeats(now - before.nanos) >= HEARTBEATS_BETWEEN_LOOKS) {
            sample = new Sample(receiver.views(), position.getAsLong(), isBusy, now);
            looks.plan();
        }
    }

    /** Once a heartbeat this node is described, and a busy engine is told the members anew, whatever it made of them the last time. */
    private void look() {
        Sample latest = Objects.requireNonNull(sample);
        if (heartbeats(latest.nanos - beatNanos) >= 2 * HEARTBEATS_BETWEEN_LOOKS) {
            beatNanos = latest.nanos;
            told = latest.isBusy ? List.of() : told;
            describe(latest.last);
        }
        tellFacts();
        peers.look(latest.peers, backends.health());
    }

    private double heartbeats(long nanos) {
        return (double) nanos / parts.settings().heartbeat().toNanos();
    }

    private void tellFacts() {
        List<MemberFact> present = facts.of(parts.membership().view());
        if (!present.equals(told)) {
            told = present;
            parts.lane().execute(() -> receiver.step(new ReceiveEvent.Members(present)));
        }
    }

    private void describe(long last) {
        boolean isInUse = backends.isInUse();
        BusHealth health = backends.health();
        if (isInUse) {
            announce(health);
        }
        if (!health.remark().equals(remarked)) {
            remarked = health.remark();
            if (!remarked.isEmpty()) {
                log.warn("bus: coordinator {} remarks: {}", health.type(), remarked);
            }
        }
        CoordinatorState state = isInUse ? health.state() : CoordinatorState.STARTING;
        Member self = parts.membership().view().self();
        if (self.metadata().busPosition() != last
                || !self.metadata().coordinator().equals(state)) {
            parts.membership()
                    .describe(metadata -> metadata.withBusPosition(last).withCoordinator(state));
        }
    }

    private void announce(BusHealth health) {
        long now = parts.nanos();
        if (health.isUp()) {
            troubledSince = OptionalLong.empty();
        } else if (troubledSince.isEmpty()) {
            troubledSince = OptionalLong.of(now);
            var _ = lane.after(GRACE, this::describe);
        }
        boolean mayPass = troubledSince.isPresent() && now - troubledSince.getAsLong() < GRACE.toNanos();
        if (!mayPass && !health.words().equals(announced)) {
            announced = health.words();
            log.atLevel(health.state().isFault() ? Level.WARN : Level.INFO).log("bus: coordinator {}", announced);
        }
    }

    /** Looks no more; idempotent. */
    @Override
    public void close() {
        registration.close();
        lane.close();
    }
}
