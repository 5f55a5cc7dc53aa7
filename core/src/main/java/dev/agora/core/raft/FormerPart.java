package dev.agora.core.raft;

import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.reads.ReadIndex;
import java.util.Optional;

/** Tells the health checks when the cluster still needs what a node was before its {@code cluster.replica} changed (ADR 140). Pure. */
final class FormerPart {
    private static final String VOTES =
            "this read-only replica still votes, and mail may stop without it; if that stays, start another node, or this one, with cluster.replica = voter";
    private static final String HAS_FILES =
            "this front end is still counted as a replica, and may have the only copy of large messages: let it run, and keep its data.path, until the others have fetched them";
    private static final String HAS_LOG =
            "this front end has a replica from before a recovery, which may hold mail that the cluster lacks: start it with cluster.replica = read-only until that is imported;"
                    + " if it had left the group before, empty its data.path";

    private FormerPart() {}

    /**
     * The cause with its remedy; empty when nothing is needed.
     *
     * @param serving the group that serves a front end; empty while none has answered
     */
    static Optional<String> words(ReplicaKind kind, Identity self, LogStatus log, Optional<ReadIndex.Group> serving) {
        return switch (kind) {
            case VOTER -> Optional.empty();
            case READ_ONLY -> Optional.of(VOTES).filter(_ -> log.voters().contains(self.node()));
            case NONE ->
                serving.filter(group -> isOfAnotherEpoch(self, log, group))
                        .map(_ -> HAS_LOG)
                        .or(() -> Optional.of(HAS_FILES)
                                .filter(_ -> log.replicas().contains(self.node())));
        };
    }

    private static boolean isOfAnotherEpoch(Identity self, LogStatus log, ReadIndex.Group group) {
        return self.held().equals(log.cluster())
                && self.replica().filter(own -> !group.is(own.groupId())).isPresent();
    }
}
