package dev.agora.core.raft;

import com.google.protobuf.Empty;
import dev.agora.core.config.RaftConfig;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.Records;
import dev.agora.core.raft.formation.AcceptorState;
import dev.agora.core.raft.formation.Ballot;
import dev.agora.core.raft.formation.FormationEffect;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.raft.formation.Proposer;
import dev.agora.core.raft.formation.UnmetSeed;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.wireformat.raft.AcceptRequest;
import dev.agora.core.wireformat.raft.BallotAnswer;
import dev.agora.core.wireformat.raft.FoundingRecord;
import dev.agora.core.wireformat.raft.Id128;
import dev.agora.core.wireformat.raft.PrepareRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs formation between nodes: the proposer on the raft lane, the acceptor in the handlers of two methods. Promises are on disk before an
 * answer leaves.
 */
final class FormationDriver {
    private static final Logger log = LoggerFactory.getLogger(FormationDriver.class);
    private static final String PREPARE = "formation-prepare";
    private static final String ACCEPT = "formation-accept";
    private static final String FORMED = "formation-formed";
    /** Pause before a call that failed is repeated: a node that has just started hears gossip before it takes calls. */
    private static final Duration RETRY = Duration.ofMillis(50);

    private final DataDirectory directory;
    private final NodeRpc rpc;
    private final Lane lane;
    private final Duration timeout;
    private final Universe universe;
    private final Proposer proposer;
    private final Consumer<Founding> onFormed;

    FormationDriver(
            DataDirectory directory,
            RaftConfig settings,
            NodeRpc rpc,
            Lane lane,
            RandomSource random,
            Consumer<Founding> onFormed) {
        this.directory = directory;
        this.rpc = rpc;
        this.lane = lane;
        this.timeout = settings.heartbeat().multipliedBy(Proposer.BEATS_PER_BALLOT);
        this.onFormed = onFormed;
        Identity identity = directory.identity();
        this.universe = new Universe(identity.founder(), settings.expect(), new SeedMatch());
        this.proposer = new Proposer(identity.founder(), identity.acceptor().promised(), random::clusterId);
    }

    /** Serves the acceptor's methods. */
    void serve() {
        rpc.serveRecords(PREPARE, PrepareRequest.parser(), (_, request) -> Records.write(prepare(request)));
        rpc.serveRecords(ACCEPT, AcceptRequest.parser(), (_, request) -> Records.write(accept(request)));
        rpc.serveRecords(FORMED, FoundingRecord.parser(), (_, notice) -> {
            Founding founding = Records.read(notice);
            lane.execute(() -> onFormed.accept(founding));
            return Empty.getDefaultInstance();
        });
    }

    /** One heartbeat of an empty voter; returns what it waits for, if anything. */
    Optional<String> beat(MembershipView members) {
        lane.requireOwner();
        return perform(proposer.beat(universe.view(members)));
    }

    /** A seed at which nobody was met, in words; empty when there is none. */
    Optional<String> unmet(MembershipView members) {
        return universe.view(members).unmet().stream().findFirst().map(UnmetSeed::toString);
    }

    /** Looks whether a change of membership removed the last obstacle. */
    void look(MembershipView members) {
        lane.requireOwner();
        perform(proposer.look(universe.view(members)));
    }

    private Optional<String> perform(List<FormationEffect> effects) {
        Optional<String> waits = Optional.empty();
        for (FormationEffect effect : effects) {
            switch (effect) {
                case FormationEffect.Wait wait -> waits = Optional.of(wait.reason());
                case FormationEffect.SendPrepare send -> send.targets().forEach(to -> sendPrepare(to, send.ballot()));
                case FormationEffect.SendAccept send ->
                    send.targets().forEach(to -> sendAccept(to, send.ballot(), send.founding()));
                case FormationEffect.Formed formed -> formed(formed.founding());
            }
        }
        return waits;
    }

    private void sendPrepare(Founder to, Ballot ballot) {
        Id128 data = Records.write(to.data());
        byte[] request = PrepareRequest.newBuilder()
                .setBallot(Records.write(ballot))
                .setData(data)
                .build()
                .toByteArray();
        ask(ballot, to, PREPARE, request, answer -> perform(proposer.promised(to, ballot, answer)));
    }

    private void sendAccept(Founder to, Ballot ballot, Founding founding) {
        byte[] request = AcceptRequest.newBuilder()
                .setBallot(Records.write(ballot))
                .setFounding(Records.write(founding))
                .setData(Records.write(to.data()))
                .build()
                .toByteArray();
        ask(ballot, to, ACCEPT, request, answer -> perform(proposer.accepted(to, ballot, answer)));
    }

    private void ask(Ballot ballot, Founder to, String method, byte[] request, Consumer<AcceptorState.Answer> then) {
        if (!proposer.awaits(ballot)) {
            return;
        }
        rpc.callForRecord(to.node(), method, request, BallotAnswer.parser(), timeout)
                .whenComplete((answer, failure) -> {
                    if (failure != null) {
                        log.debug("formation: node {} did not answer {}: {}", to.node(), method, failure.getMessage());
                        lane.execute(() -> {
                            var _ = lane.after(RETRY, () -> ask(ballot, to, method, request, then));
                        });
                        return;
                    }
                    lane.execute(() -> then.accept(Records.read(answer)));
                });
    }

    private void formed(Founding founding) {
        log.info("cluster {} formed by nodes {}", founding.cluster(), founding.nodes());
        byte[] notice = Records.write(founding).toByteArray();
        NodeId self = directory.identity().node();
        for (Founder member : founding.members()) {
            if (!member.node().equals(self)) {
                rpc.call(member.node(), FORMED, notice, timeout);
            }
        }
        onFormed.accept(founding);
    }

    private AcceptorState.Answer prepare(PrepareRequest request) {
        Ballot ballot = Records.read(request.getBallot());
        lane.execute(() -> proposer.heard(ballot));
        return answer(request.getData(), state -> state.prepare(ballot));
    }

    private AcceptorState.Answer accept(AcceptRequest request) {
        Ballot ballot = Records.read(request.getBallot());
        Founding founding = Records.read(request.getFounding());
        return answer(request.getData(), state -> state.accept(ballot, founding));
    }

    /** Asks the acceptor. A node that has a cluster refuses, and so does one for a data directory that it no longer has. */
    private AcceptorState.Answer answer(Id128 data, Function<AcceptorState, AcceptorState.Step> step) {
        AtomicReference<AcceptorState.Answer> answer = new AtomicReference<>();
        directory.change(identity -> {
            AcceptorState state = identity.acceptor();
            if (identity.cluster().isPresent()
                    || !Records.write(identity.data()).equals(data)) {
                answer.set(state.refuse().answer());
                return identity;
            }
            AcceptorState.Step next = step.apply(state);
            answer.set(next.answer());
            return identity.withAcceptor(next.state());
        });
        return answer.get();
    }
}
