package dev.agora.core.raft;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.peer.PeerNames;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the other replicas of this node's cluster among the live members; an empty node takes those of any cluster. Confined to the raft lane. */
final class OtherReplicas {
    private static final Logger log = LoggerFactory.getLogger(OtherReplicas.class);
    private static final int MAX_FOREIGN = 256;

    private final DataDirectory directory;

    /** The members of other clusters that the log has named. */
    private final Set<BootId> foreign = new HashSet<>();

    private int turns;

    OtherReplicas(DataDirectory directory) {
        this.directory = directory;
    }

    List<Member> in(MembershipView view) {
        return view.withOtherClusters().livePeers().stream()
                .filter(Member::hasReplica)
                .filter(this::isOurs)
                .toList();
    }

    /** Another one of them with each call, because one may be joining itself and know as little. */
    Member next(List<Member> replicas) {
        return replicas.get(turns++ % replicas.size());
    }

    /** A member of another cluster is logged once and passed over. */
    private boolean isOurs(Member member) {
        Optional<ClusterId> own = directory.identity().cluster();
        Optional<ClusterId> other = member.metadata().cluster();
        if (own.isEmpty() || other.isEmpty() || own.equals(other)) {
            return other.isPresent();
        }
        if (foreign.size() < MAX_FOREIGN && foreign.add(member.boot())) {
            log.warn("{}", ClusterFit.otherCluster(directory.path(), own.get(), member));
        }
        return false;
    }

    /** Tells Ratis the addresses of all replicas in sight. */
    static void publish(ClusterId cluster, MembershipView view) {
        view.members().stream()
                .filter(Member::hasReplica)
                .forEach(member -> PeerNames.publish(
                        cluster, member.id(), member.metadata().rpc()));
    }
}
