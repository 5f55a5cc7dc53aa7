package dev.agora.core.raft.replication;

import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.runtime.Ticker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a snapshot before it is sent. Ratis makes its checksums while it sends, so they vouch for what the disk has done; the follower would set its copy aside and
 * get the same one again. {@link LogCompaction} replaces a damaged snapshot. Safe for all threads.
 */
public final class SnapshotCheck {
    private static final Logger log = LoggerFactory.getLogger(SnapshotCheck.class);

    /** A transfer that was broken off begins again within this time, and is not to wait for another check. */
    private static final Duration TRUST = Duration.ofMinutes(1);

    /** Ratis would try again at once, and log each try. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final LogApplier applier;
    private final Ticker ticker;

    /** Of the snapshot that was checked last; published to all threads. */
    private volatile @Nullable Verdict last;

    /** For the snapshots of this state. */
    public SnapshotCheck(LogApplier applier, Ticker ticker) {
        this.applier = applier;
        this.ticker = ticker;
    }

    /** Whether a snapshot was damaged at a time. */
    private record Verdict(TermIndex snapshot, boolean isDamaged, long atNanos) {}

    /** Blocks while it reads the snapshot. @throws IllegalStateException when that must not be sent; Ratis then tries again */
    synchronized void require(SnapshotInfo snapshot) {
        Verdict known = last;
        if (known == null
                || !known.snapshot.equals(snapshot.getTermIndex())
                || ticker.nanos() - known.atNanos > TRUST.toNanos()) {
            Optional<String> damage = damage(snapshot.getFiles());
            damage.ifPresent(reason -> log.error(
                    "snapshot {} is damaged and is not sent; look at this disk: {}", snapshot.getTermIndex(), reason));
            last = new Verdict(snapshot.getTermIndex(), damage.isPresent(), ticker.nanos());
        }
        if (isDamaged(snapshot)) {
            LockSupport.parkNanos(PAUSE.toNanos());
            throw new IllegalStateException("snapshot " + snapshot.getTermIndex() + " is damaged");
        }
    }

    /** Whether it was found damaged. Does not block. */
    boolean isDamaged(@Nullable SnapshotInfo snapshot) {
        Verdict known = last;
        return known != null && snapshot != null && known.isDamaged && known.snapshot.equals(snapshot.getTermIndex());
    }

    private Optional<String> damage(List<FileInfo> files) {
        Path folder = Objects.requireNonNull(files.getFirst().getPath().getParent());
        try {
            Optional<String> damage = files.stream()
                    .filter(file -> file.getPath().toFile().length() != file.getFileSize())
                    .map(file -> file.getPath() + " is absent or has another size")
                    .findFirst();
            damage = damage.isPresent() ? damage : applier.damageOf(folder);
            if (!Files.isDirectory(folder)) {
                throw new IllegalStateException(folder + " was replaced by a newer snapshot meanwhile");
            }
            return damage;
        } catch (IOException failed) {
            throw new UncheckedIOException(folder + " cannot be checked", failed);
        }
    }
}
