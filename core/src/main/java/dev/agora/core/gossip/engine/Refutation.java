package dev.agora.core.gossip.engine;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers what others accuse this node of. Each accusation has the node test its link by a burst of pings. A first suspicion is refuted at once, a further one and a
 * conviction only when a test is passed: else a node that loses most datagrams would be down and back some times a minute. Confined to the gossip lane. Source: SWIM §4.2
 * for the refutation, ADR 14 for the test.
 */
final class Refutation {
    /** Pings of a test. Also the copies of a refutation: one that is lost, and arrives after the conviction, would undo that. */
    private static final int BURST = 32;
    /** Answers that pass a test after a suspicion; a network that loses 30 % of all datagrams gives 16. */
    private static final int AGAINST_SUSPICION = 13;
    /** The same after a conviction; a link that loses 80 % in one direction gives 6. */
    private static final int AGAINST_CONVICTION = 20;
    /** Tests whose answers still count; on a slow machine they come after the next test has begun. */
    private static final int MOST_TESTS = 8;

    private final Prober.Parts parts;
    private final Outbox outbox;
    /** Of each test the nonces of the pings that are not answered yet. */
    private final Deque<Set<Long>> tests = new ArrayDeque<>();
    /** Null once a test is passed. */
    private @Nullable Charge charge;

    private long nextTestNanos;

    /** The gravest accusation since the last test that was passed, and who told of one last. */
    private record Charge(boolean isConviction, long incarnation, NodeId teller, HostPort address) {}

    Refutation(Prober.Parts parts) {
        this.parts = parts;
        this.outbox = parts.outbox();
    }

    /** The node {@code teller} at {@code from} says that this one is suspected or down. */
    void accused(PeerFact fact, NodeId teller, HostPort from, long nowNanos) {
        if (!stands(fact.incarnation())) {
            return;
        }
        Charge before = charge;
        boolean isConviction = fact.status() == MemberState.DOWN || (before != null && before.isConviction);
        Charge present = new Charge(isConviction, fact.incarnation(), teller, from);
        charge = present;
        if (before == null) {
            tests.clear();
            nextTestNanos = nowNanos;
            if (!isConviction) {
                refute(present);
            }
        }
        due(nowNanos);
    }

    /** Begins the next test: soon while a suspicion is new, later once a heartbeat, and no more when nothing is left to refute. */
    void due(long nowNanos) {
        Charge present = charge;
        boolean isNew = tests.size() < MOST_TESTS;
        if (present == null || nowNanos - nextTestNanos < 0 || !isTesting()) {
            return;
        }
        nextTestNanos = nowNanos
                + (isNew ? parts.config().directNanos() : parts.config().heartbeatNanos());
        if (!isNew) {
            tests.removeFirst();
        }
        tests.add(new HashSet<>());
        for (int ping = 0; ping < BURST; ping++) {
            long nonce = parts.random().nextLong() | 1L;
            tests.getLast().add(nonce);
            outbox.send(present.address, new GossipMessage.Ping(nonce), List.of());
        }
    }

    /** Whether another test is to come. */
    boolean isTesting() {
        Charge present = charge;
        return present != null && (tests.size() < MOST_TESTS || stands(present.incarnation));
    }

    /** Whether a ping belongs to a test, and is not answered yet. */
    boolean awaits(long nonce) {
        return !tests.isEmpty() && tests.stream().anyMatch(unanswered -> unanswered.contains(nonce));
    }

    /** A ping of a test was answered. */
    void answered(long nonce) {
        Charge present = charge;
        for (Set<Long> unanswered : tests) {
            if (unanswered.remove(nonce)
                    && present != null
                    && BURST - unanswered.size() >= (present.isConviction ? AGAINST_CONVICTION : AGAINST_SUSPICION)) {
                charge = null;
                refute(present);
            }
        }
    }

    private boolean stands(long accusedIncarnation) {
        return accusedIncarnation >= parts.self().fact().incarnation();
    }

    private void refute(Charge refuted) {
        if (!stands(refuted.incarnation)) {
            return;
        }
        parts.health().worse();
        parts.self().refute(refuted.incarnation);
        PeerFact own = parts.self().fact();
        parts.rumours().spreadUrgently(own, parts.table().size());
        for (int copy = 0; copy < (refuted.isConviction ? 1 : BURST); copy++) {
            outbox.tell(refuted.address, List.of(own.brief()));
        }
        outbox.report(new PeerChange.SelfChanged(
                own,
                "refutes " + (refuted.isConviction ? MemberState.DOWN : MemberState.SUSPECT) + " told by "
                        + refuted.teller));
    }
}
