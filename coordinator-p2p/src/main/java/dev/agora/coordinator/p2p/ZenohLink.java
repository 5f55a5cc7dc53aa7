package dev.agora.coordinator.p2p;

import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.Payload;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.Reading;
import dev.agora.spi.TlsMaterial;
import dev.agora.spi.support.Inboxes;
import dev.agora.spi.support.Link;
import dev.agora.spi.support.Window;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A Zenoh session. The thread that keeps it publishes, for that may wait for a peer, and watches the members; the session ends when a member or
 * another certificate of this node calls for a new one.
 */
final class ZenohLink implements Link {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** While all members are connected; what a transport does is told at once. */
    private static final long CALM_TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long SLOW_SHOWN_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Payloads in a row that must be slow before a peer is blamed: one alone is a pause of this machine, such as the first one of a process. */
    private static final int SLOW = 3;

    private final CoordinatorContext context;
    private final ZenohSettings settings;
    private final Membership members;
    private final Optional<TlsMaterial> openedWith;
    private final ZenohLibrary.Session session;
    private final BlockingQueue<Runnable> work =
            new LinkedBlockingQueue<>(); // payloads, bounded by the window, and changes of peers
    private long nextTick = System.nanoTime();
    private int slowInARow;
    private long slowUntil = nextTick;
    private String slowReason = "";
    private String trouble = "";
    private volatile int missingPeers; // published to who asks for readings

    /** Opens the session. @throws CoordinatorException when Zenoh cannot listen, or not be loaded */
    ZenohLink(
            CoordinatorContext context,
            ZenohSettings settings,
            ZenohLibrary library,
            Membership members,
            Inboxes arriving) {
        SecureRandom random = new SecureRandom();
        List<PeerAddress> peers = context.peers();
        this.context = context;
        this.settings = settings;
        this.members = members;
        this.openedWith = context.tls();
        String json = ZenohConfig.compose(
                ZenohId.random(context.nodeId(), random), context.localAddress(), peers, openedWith, settings);
        members.opened(peers);
        try {
            this.session = library.open(json, context.topic(), new ZenohLibrary.Events() {
                @Override
                public void message(Payload payload) {
                    arriving.offer(payload);
                }

                @Override
                public void peer(ZenohId peer, boolean up) {
                    work.add(() -> changed(peer, up));
                }
            });
        } catch (ZenohFailure failure) {
            throw ZenohErrors.opening(failure, context.localAddress());
        }
    }

    private void changed(ZenohId peer, boolean up) {
        members.changed(peer, up, System.nanoTime()).forEach(context.reporter()::possibleGap);
        nextTick = System.nanoTime();
    }

    @Override
    public void send(Window.Place sent) {
        work.add(() -> put(sent));
    }

    private void put(Window.Place sent) {
        long before = System.nanoTime();
        try {
            session.put(sent.payload());
            sent.taken();
        } catch (ZenohFailure failure) {
            String said = ZenohErrors.clean(failure);
            noteSlow("publishing failed: " + said);
            sent.refused(CoordinatorException.passing("PUBLISH_FAILED", "Zenoh did not take the payload: " + said));
        } catch (RuntimeException | Error fault) {
            sent.refused(new CoordinatorException(
                    Kind.BUG,
                    "PUBLISH_FAULT",
                    "publishing with Zenoh failed by a fault of the program: " + fault,
                    fault));
            throw fault;
        }
        Duration took = Duration.ofNanos(System.nanoTime() - before);
        slowInARow = took.compareTo(settings.slowPublish()) > 0 ? slowInARow + 1 : 0;
        if (slowInARow >= SLOW) {
            noteSlow("each publish takes longer than " + settings.slowPublish().toMillis() + " ms; a peer is slow");
        }
    }

    private void noteSlow(String reason) {
        slowReason = reason;
        slowUntil = System.nanoTime() + SLOW_SHOWN_NANOS;
        nextTick = System.nanoTime();
    }

    /** The session connects to its peers after it has opened. */
    @Override
    public String firstTrouble() {
        trouble = look(System.nanoTime());
        return trouble;
    }

    /** Does what is next, and looks at the members when it is time. */
    @Override
    public String tend() throws InterruptedException {
        Runnable next = work.poll(Math.max(0, nextTick - System.nanoTime()), TimeUnit.NANOSECONDS);
        if (next != null) {
            next.run();
        }
        long now = System.nanoTime();
        if (now - nextTick >= 0) {
            trouble = look(now);
            nextTick = now + (trouble.isEmpty() ? CALM_TICK_NANOS : TICK_NANOS);
        }
        return trouble;
    }

    @Override
    public List<Reading> readings() {
        return List.of(Reading.gauge("missing_peers", missingPeers));
    }

    private String look(long now) {
        members.settled(now).forEach(context.reporter()::possibleGap);
        List<PeerAddress> peers = context.peers();
        List<PeerAddress> missing = members.missing(peers, now);
        missingPeers = missing.size();
        if (!context.tls().equals(openedWith)) {
            throw anew("with another certificate");
        }
        if (members.callsForReopen(missing, now)) {
            throw anew("for " + named(missing));
        }
        List<String> reasons = new ArrayList<>();
        if (!missing.isEmpty()) {
            reasons.add("no connection to " + named(missing) + " (" + missing.size() + " of " + peers.size()
                    + "): not running, not reachable, or refused by its certificate");
        }
        if (now - slowUntil < 0) {
            reasons.add(slowReason);
        }
        return String.join("; ", reasons);
    }

    private static CoordinatorException anew(String cause) {
        return CoordinatorException.passing("OPENED_ANEW", "the Zenoh session is opened anew " + cause);
    }

    private static String named(List<PeerAddress> peers) {
        return peers.stream()
                .map(peer -> "node " + peer.nodeId() + " at " + peer.host() + " port " + peer.port())
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        session.close();
    }
}
