package dev.agora.core.store.write;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.SoleThread;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.StoreClosedException;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches the log to the next format, from the node that leads, once all voters, listeners and live front ends know it; until then it refuses what needs that
 * format. Safe for all threads.
 */
public final class FormatKeeper implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FormatKeeper.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final LogFormats formats;
    private final Membership membership;
    private final ReplicatedLog replicated;
    private final Store store;
    private final OperationWriter writer;
    private final Lane lane = new Lane("log-format");
    private final SoleThread worker = new SoleThread("log-format");
    /** The format that was in force at the last look; it never goes back. */
    private volatile int reached = LogFormats.FIRST;

    /** Begins to look, and guards {@code writer}. */
    public FormatKeeper(
            LogFormats formats, Membership membership, ReplicatedLog replicated, Store store, OperationWriter writer) {
        this.formats = formats;
        this.membership = membership;
        this.replicated = replicated;
        this.store = store;
        this.writer = writer;
        writer.guard(this::refusal);
        var _ = lane.every(PERIOD, this::look);
    }

    /** Ends the lane; idempotent. */
    @Override
    public void close() {
        lane.close();
    }

    private Optional<String> refusal(Command command) {
        int needed = formats.of(command);
        if (needed <= reached) {
            return Optional.empty();
        }
        int present = present();
        reached = present;
        return needed <= present
                ? Optional.empty()
                : Optional.of(plan(needed, present).refusal(present));
    }

    private void look() {
        if (reached >= formats.highest() || replicated.status().role() != LogStatus.Role.LEADER) {
            return;
        }
        worker.start(() -> {
            try {
                propose();
            } catch (StoreClosedException stopping) {
                log.debug("the log's format is left to the other nodes: {}", stopping.getMessage());
            }
        });
    }

    private void propose() {
        int present = present();
        reached = present;
        int next = plan(formats.highest(), present).reachable();
        if (next > present
                && hearsMajority()
                && writer.write(new Command.FormatVersion(next)) instanceof CommitOutcome.Committed<Applied>) {
            log.info("the log is switched from format {} to {}: all members apply it", present, next);
        }
    }

    /** A leader whose gossip is blocked still commits, and takes all front ends for away. */
    private boolean hearsMajority() {
        List<NodeId> voters = replicated.status().voters();
        long heard = membership.view().members().stream()
                .filter(member -> member.state() == MemberState.ALIVE && voters.contains(member.id()))
                .count();
        return 2 * heard > voters.size();
    }

    private FormatPlan plan(int wanted, int present) {
        LogStatus status = replicated.status();
        MembershipView view = membership.view();
        // A front end that is away may never return. If it does, it finds the new format and serves nobody.
        Stream<NodeId> frontEnds =
                view.live().stream().filter(member -> !member.hasReplica()).map(Member::id);
        List<NodeId> group =
                Stream.concat(status.replicas().stream(), frontEnds).distinct().toList();
        Map<NodeId, Integer> announced = view.members().stream()
                .collect(Collectors.toMap(Member::id, member -> proven(member.metadata(), present), Math::min));
        return FormatPlan.of(group, announced, wanted);
    }

    /** A version that fails to start on a node must be taken back there. A new cluster has none to go back to, and does not wait (ADR 135). */
    private static int proven(NodeMetadata member, int present) {
        return member.isStarting() && present > LogFormats.FIRST ? present : member.formatVersion();
    }

    private int present() {
        return store.read(MailReads::logFormat);
    }
}
