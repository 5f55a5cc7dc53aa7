package dev.agora.core.raft;

import dev.agora.core.membership.Membership;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.UnknownOutcomeException;
import dev.agora.core.wireformat.raft.JoinAnswer;
import dev.agora.core.wireformat.raft.RemoveRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Asks the leader to take a node out of the group, until that is done. Blocks the operator's thread; safe for all threads. */
record Leaving(Supplier<LogStatus> status, Membership membership, NodeRpc rpc, Duration timeout, Ticker ticker) {
    private static final long PAUSE_MILLIS = 200;

    /** @throws IOException when the leader refuses, or the node is not out within {@code limit}; the message says why */
    void remove(NodeId node, Duration limit) throws IOException, InterruptedException {
        String last = GroupKeeper.NO_LEADER;
        Optional<NodeId> named = Optional.empty();
        long deadline = ticker.nanos() + limit.toNanos();
        for (int turn = 0; ticker.nanos() < deadline; turn++) {
            Optional<NodeId> asked = named.isPresent() ? named : whom(turn);
            named = Optional.empty();
            if (asked.isPresent()) {
                JoinAnswer answer = ask(asked.get(), node);
                switch (answer.getKind()) {
                    case MEMBER -> {
                        return;
                    }
                    case REFUSED -> throw new IOException(answer.getReason() + "; nothing was changed");
                    case ASK -> named = Optional.of(new NodeId(answer.getLeader()));
                    default -> last = answer.getReason();
                }
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        String remedy = last.equals(GroupKeeper.NO_LEADER)
                ? " (if a majority is gone for good, use 'agora cluster recover')"
                : "";
        throw new UnknownOutcomeException("node " + node + " was not removed within " + limit.toSeconds() + " s: "
                + last + remedy + "; look at 'agora cluster status' and try again");
    }

    /** A node that is out of the group already hears of no leader, so it asks the other replicas in turn. */
    private Optional<NodeId> whom(int turn) {
        List<NodeId> others = membership.view().otherReplicas();
        return status.get()
                .leader()
                .or(() -> others.isEmpty() ? Optional.empty() : Optional.of(others.get(turn % others.size())));
    }

    private JoinAnswer ask(NodeId asked, NodeId node) throws IOException, InterruptedException {
        byte[] request =
                RemoveRequest.newBuilder().setNode(node.value()).build().toByteArray();
        try {
            return JoinAnswer.parseFrom(rpc.call(asked, GroupKeeper.REMOVE, request, timeout)
                    .toCompletableFuture()
                    .get());
        } catch (ExecutionException failure) {
            return JoinAnswer.newBuilder()
                    .setKind(JoinAnswer.Kind.WAIT)
                    .setReason("node " + asked + " did not answer: " + failure.getMessage())
                    .build();
        }
    }
}
