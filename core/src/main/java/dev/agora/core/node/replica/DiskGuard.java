package dev.agora.core.node.replica;

import dev.agora.core.disk.DiskGauge;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.disk.Reserve;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.readiness.Hindrance.Kind;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Poll;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.SoleThread;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.rocks.RocksStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the disk of a node: gives up and makes the ballast, tells the other nodes when space is short, hands leadership to a node with room,
 * and says why no new mail is taken. State confined to the lane {@code disk}; what it found is published to all threads.
 */
public final class DiskGuard implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DiskGuard.class);
    private static final Duration PERIOD = Duration.ofMillis(250);
    private static final String REMEDY =
            ". Make room on the short disk or enlarge it; mail is then taken again by itself";

    /** A node that has just started has better things to write, and so has a disk that has just failed. */
    private static final Duration BALLAST_DELAY = Duration.ofSeconds(20);

    private static final Duration HAND_OVER_PAUSE = Duration.ofSeconds(5);

    private final Parts parts;
    private final OptionalLong minFree;
    private final Ticker ticker;
    private final Lane lane = new Lane("disk");
    private final SoleThread worker = new SoleThread("disk-hand-over");
    private final Repeats stuckBallast = new Repeats(Duration.ofMinutes(1));
    private boolean isShort;
    private boolean isUnreadable;
    private long handedOverAt;
    private long ballastPutOffAt;
    private volatile Optional<String> refusal = Optional.empty();

    /** The dependencies of the guard. */
    public record Parts(DataDisk disk, Membership membership, RaftNode raft, RocksStore store) {}

    private DiskGuard(Parts parts, OptionalLong minFree, Ticker ticker) {
        this.parts = parts;
        this.minFree = minFree;
        this.ticker = ticker;
        this.handedOverAt = ticker.nanos();
        this.ballastPutOffAt = handedOverAt;
    }

    /** Begins to watch, with {@code data.min-free}. */
    public static DiskGuard start(Parts parts, OptionalLong minFree, Ticker ticker) {
        DiskGuard guard = new DiskGuard(parts, minFree, ticker);
        Poll looks = new Poll(guard.lane, PERIOD, guard::look);
        // Whatever the disk says of itself, an entry may find no space, and other nodes may be short of it.
        parts.raft.onEntry(looks::stir);
        var _ = parts.membership.listen(_ -> looks.stir());
        looks.start();
        return guard;
    }

    /** Why this node takes no new mail; empty when space does not forbid it. Safe for all threads. */
    Optional<String> refusal() {
        return refusal;
    }

    /** What measures the disk. */
    public DiskGauge gauge() {
        return parts.disk.gauge();
    }

    private Duration look() {
        DiskSpace space;
        try {
            space = parts.disk.gauge().read();
            isUnreadable = false;
        } catch (IOException failed) {
            if (!isUnreadable) {
                isUnreadable = true;
                log.warn("the free space of the disk cannot be read: {}", failed.toString());
            }
            return Duration.ZERO;
        }
        Reserve reserve = Reserve.of(minFree, space.totalBytes());
        boolean isHeld = parts.disk.ballast().isHeld();
        boolean stands = parts.store.isWaitingForSpace();
        if (isHeld && (stands || reserve.givesUpBallast(space.freeBytes()))) {
            giveUpBallast(space);
        }
        boolean nowShort = stands || reserve.isShort(space.freeBytes(), isHeld, isShort);
        if (nowShort != isShort) {
            isShort = nowShort;
            changed(space, reserve);
        }
        if (!isHeld && !isShort && reserve.hasRoomForBallast(space.freeBytes()) && isBallastDue()) {
            makeBallast(reserve.ballastBytes());
        }
        judge(space, reserve);
        return isShort || refusal.isPresent() ? Duration.ZERO : reserve.rest(space.freeBytes());
    }

    private boolean isBallastDue() {
        return ticker.nanos() - ballastPutOffAt > BALLAST_DELAY.toNanos();
    }

    private void changed(DiskSpace space, Reserve reserve) {
        parts.membership.describe(metadata -> metadata.withShortOfSpace(isShort));
        if (isShort) {
            log.warn("the disk is short of space: {}", words(space, reserve));
        } else {
            log.info("the disk has room again: {}", words(space, reserve));
        }
    }

    private static String words(DiskSpace space, Reserve reserve) {
        return DiskSpace.words(space.freeBytes()) + " of " + DiskSpace.words(space.totalBytes())
                + " free, data.min-free is " + DiskSpace.words(reserve.minFreeBytes());
    }

    private void giveUpBallast(DiskSpace space) {
        try {
            if (parts.disk.ballast().release()) {
                log.warn("the ballast is given up: the disk has {} free", DiskSpace.words(space.freeBytes()));
            }
        } catch (IOException failed) {
            if (stuckBallast.next() > 0) {
                log.error("the ballast cannot be given up, delete it by hand: {}", failed.toString());
            }
        }
    }

    private void makeBallast(long bytes) {
        try {
            parts.disk.ballast().make(bytes);
            log.info("{} are held as ballast, to be given up when the disk runs full", DiskSpace.words(bytes));
        } catch (IOException failed) {
            ballastPutOffAt = ticker.nanos();
            log.warn("the ballast cannot be made, it is tried again: {}", failed.toString());
        }
    }

    private void judge(DiskSpace space, Reserve reserve) {
        LogStatus status = parts.raft.status();
        NodeId self = parts.membership.view().self().id();
        VoterRoom room = new VoterRoom(self, isShort, status.voters(), parts.membership.view());
        refusal = room.refusal();
        refusal.ifPresentOrElse(
                reason -> parts.raft
                        .readiness()
                        .hinder(
                                Kind.NO_SPACE,
                                reason + "; this disk has " + words(space, reserve) + REMEDY
                                        + (isShort ? SetAside.leftovers(parts.disk.path()) : "")),
                () -> parts.raft.readiness().clear(Kind.NO_SPACE));
        boolean mayRest = ticker.nanos() - handedOverAt < HAND_OVER_PAUSE.toNanos();
        if (isShort
                && !mayRest
                && status.role() == LogStatus.Role.LEADER
                && status.voters().stream().anyMatch(room::hasRoom)
                && worker.start(() -> parts.raft.handOver(room::hasRoom))) {
            handedOverAt = ticker.nanos();
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
