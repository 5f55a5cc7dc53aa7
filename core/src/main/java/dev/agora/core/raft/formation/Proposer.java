package dev.agora.core.raft.formation;

import dev.agora.core.model.ClusterId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The proposing side of formation, confined to the driver's lane. As soon as nothing stands in the way the lowest node id in sight proposes; the
 * next one steps in when nothing comes of that. Source: Lamport, Paxos Made Simple, §2.2–2.3; the package's description says who decides.
 */
public final class Proposer {
    /** Heartbeats after which a ballot without a majority is given up, and after which the next node steps in. */
    public static final int BEATS_PER_BALLOT = 3;

    /** Each ballot given up doubles the time of the next, so that nodes on busy machines come to an end: to 24 heartbeats. */
    private static final int MAX_DOUBLINGS = 3;

    private final Founder self;
    private final Supplier<ClusterId> newClusterId;

    private int patience;
    private int ballots;
    private Ballot highest;
    private @Nullable Attempt attempt;
    private boolean formed;

    /** A proposer for one data directory; {@code newClusterId} is asked once for each fresh proposal. */
    public Proposer(Founder self, Ballot promised, Supplier<ClusterId> newClusterId) {
        this.self = self;
        this.highest = promised;
        this.newClusterId = newClusterId;
    }

    /** Advances by one heartbeat. */
    public List<FormationEffect> beat(FormationView view) {
        if (formed) {
            return List.of();
        }
        Optional<String> obstacle = view.obstacle();
        if (obstacle.isPresent()) {
            patience = 0;
            return waiting(obstacle.get());
        }
        Attempt current = attempt;
        if (current != null && ++current.beats <= BEATS_PER_BALLOT << Math.min(ballots - 1, MAX_DOUBLINGS)) {
            return current.canPropose() ? propose(current) : waiting(current.inWords());
        }
        int rank = rank(view);
        if (patience++ < rank * BEATS_PER_BALLOT) {
            return waiting("for node " + view.founders().first().node() + " to propose a cluster");
        }
        return start(view);
    }

    /** Looks whether the change of a view has removed the last obstacle, so that the first ballot need not wait for the next heartbeat. */
    public List<FormationEffect> look(FormationView view) {
        boolean begins =
                !formed && attempt == null && rank(view) == 0 && view.obstacle().isEmpty();
        return begins ? start(view) : List.of();
    }

    /** Notes another node's ballot: that node is at work, so this one gives it time. */
    public void heard(Ballot ballot) {
        if (ballot.node() != self.node().value() && ballot.compareTo(highest) > 0) {
            highest = ballot;
            attempt = null;
            patience = 0;
        }
    }

    private int rank(FormationView view) {
        return view.founders().headSet(self).size();
    }

    private static List<FormationEffect> waiting(String what) {
        return List.of(new FormationEffect.Wait("waits " + what));
    }

    private List<FormationEffect> start(FormationView view) {
        highest = highest.next(self.node());
        ballots++;
        attempt = new Attempt(highest, view);
        return List.of(new FormationEffect.SendPrepare(highest, view.founders()));
    }

    /** Whether answers to {@code ballot} are still of use. */
    public boolean awaits(Ballot ballot) {
        Attempt current = attempt;
        return !formed && current != null && current.ballot.equals(ballot);
    }

    /** Takes an answer to a prepare. */
    public List<FormationEffect> promised(Founder from, Ballot ballot, AcceptorState.Answer answer) {
        Attempt current = attempt;
        if (current == null || !current.ballot.equals(ballot) || current.proposal != null || formed) {
            return List.of();
        }
        if (!answer.granted()) {
            return refused(answer);
        }
        current.promises.put(from, answer);
        return current.promises.size() == current.targets.size() && current.canPropose() ? propose(current) : List.of();
    }

    /** Sends the proposal: of all that promised before the next heartbeat, so that a founder who is a little late is in it. */
    private List<FormationEffect> propose(Attempt current) {
        Optional<Founding> begun = current.promises.values().stream()
                .flatMap(promise -> promise.accepted().stream())
                .max(Comparator.comparing(AcceptorState.Accepted::ballot))
                .map(AcceptorState.Accepted::founding)
                .filter(current::isPossible);
        if (begun.isEmpty() && current.settled.isPresent()) {
            return waiting(current.settled.get());
        }
        Founding proposal =
                begun.orElseGet(() -> new Founding(newClusterId.get(), new ArrayList<>(current.promises.keySet())));
        current.proposal = proposal;
        current.targets.addAll(current.remaining(proposal));
        return List.of(new FormationEffect.SendAccept(current.ballot, proposal, new TreeSet<>(current.targets)));
    }

    /** Takes an answer to an accept. */
    public List<FormationEffect> accepted(Founder from, Ballot ballot, AcceptorState.Answer answer) {
        Attempt current = attempt;
        if (current == null || !current.ballot.equals(ballot) || formed) {
            return List.of();
        }
        Founding proposal = current.proposal;
        if (proposal == null) {
            return List.of();
        }
        if (!answer.granted()) {
            return refused(answer);
        }
        current.acceptors.add(from);
        long members = current.acceptors.stream().filter(proposal::includes).count();
        if (!current.electorate.isMajority(current.acceptors)
                || 2 * members <= proposal.members().size()) {
            return List.of();
        }
        formed = true;
        return List.of(new FormationEffect.Formed(proposal));
    }

    private List<FormationEffect> refused(AcceptorState.Answer answer) {
        if (answer.promised().compareTo(highest) > 0) {
            highest = answer.promised();
        }
        attempt = null;
        return List.of();
    }

    /** One ballot on its way. */
    private static final class Attempt {
        private final Ballot ballot;
        private final Electorate electorate;
        private final Optional<String> settled;
        private final SortedSet<Founder> targets;
        private final Map<Founder, AcceptorState.Answer> promises = new HashMap<>();
        private final SortedSet<Founder> acceptors = new TreeSet<>();
        private @Nullable Founding proposal;
        private int beats;

        Attempt(Ballot ballot, FormationView view) {
            this.ballot = ballot;
            this.electorate = view.electorate();
            this.settled = view.settled();
            this.targets = view.founders();
        }

        String inWords() {
            SortedSet<Founder> silent = new TreeSet<>(targets);
            silent.removeAll(proposal == null ? promises.keySet() : acceptors);
            return "for nodes " + silent.stream().map(Founder::node).toList() + " to answer ballot " + ballot;
        }

        /** The members of a founding, without those whose node has promised with another disk. They would refuse, and that ends a ballot. */
        List<Founder> remaining(Founding founding) {
            return founding.members().stream()
                    .filter(member -> promises.containsKey(member)
                            || promises.keySet().stream().map(Founder::node).noneMatch(member.node()::equals))
                    .toList();
        }

        /** Whether a majority of its members can still accept it. */
        boolean isPossible(Founding founding) {
            return 2 * remaining(founding).size() > founding.members().size();
        }

        boolean canPropose() {
            return proposal == null && electorate.isMajority(promises.keySet());
        }
    }
}
