package dev.agora.core.raft.replication;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a snapshot before it is sent. Ratis makes its checksums while it sends, so they vouch for what the disk has done; the follower would set its copy aside and
 * get the same one again. {@link LogCompaction} replaces a damaged snapshot. Each check has a thread of its own; safe for all threads.
 */
public final class SnapshotCheck {
    private static final Logger log = LoggerFactory.getLogger(SnapshotCheck.class);

    /** A transfer that was broken off within this time does not wait for another check. */
    private static final Duration TRUST = Duration.ofMinutes(10);

    /** A check that took long is trusted for so many times as long. Else a follower that never has room would keep the leader's disk busy. */
    private static final int TRUST_FACTOR = 20;

    private static final Duration SHORTAGE_PAUSE = Duration.ofSeconds(10);

    private final CheckedFunction<Path, Optional<String>, IOException> damageOf;
    private final Ticker ticker;
    private final Duration patience;

    /** Guarded by this. */
    private @Nullable Check latest;

    /** For snapshots whose folders {@code damageOf} reads. A sender is held up for {@code patience} at a time, since it has heartbeats to send too. */
    public SnapshotCheck(
            CheckedFunction<Path, Optional<String>, IOException> damageOf, Ticker ticker, Duration patience) {
        this.damageOf = damageOf;
        this.ticker = ticker;
        this.patience = patience;
    }

    /** One reading of a snapshot. */
    private record Check(TermIndex snapshot, CompletableFuture<Verdict> verdict) {}

    /** What a reading found, and until when that is trusted. A snapshot that could not be opened is neither sound nor damaged. */
    private record Verdict(boolean isSound, boolean isDamaged, long untilNanos) {}

    /** Whether the snapshot may be sent; false, after the patience, when it is damaged or still being read. */
    boolean awaitSound(SnapshotInfo snapshot) {
        CompletableFuture<Boolean> isSound = new CompletableFuture<>();
        var _ = check(snapshot).thenAccept(verdict -> {
            if (verdict.isSound) {
                isSound.complete(true);
            }
        });
        // A damaged one is waited for too: Ratis tries again without a pause.
        return isSound.completeOnTimeout(false, patience.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Whether it was found damaged. Does not block. */
    synchronized boolean isDamaged(@Nullable SnapshotInfo snapshot) {
        return latest != null
                && snapshot != null
                && latest.snapshot.equals(snapshot.getTermIndex())
                && latest.verdict.isDone()
                && latest.verdict.join().isDamaged;
    }

    private synchronized CompletableFuture<Verdict> check(SnapshotInfo snapshot) {
        if (latest == null
                || !latest.snapshot.equals(snapshot.getTermIndex())
                || (latest.verdict.isDone() && ticker.nanos() - latest.verdict.join().untilNanos > 0)) {
            latest = new Check(
                    snapshot.getTermIndex(),
                    CompletableFuture.supplyAsync(
                            () -> read(snapshot), Thread.ofPlatform().daemon().name("snapshot-check")::start));
        }
        return latest.verdict;
    }

    private Verdict read(SnapshotInfo snapshot) {
        long begun = ticker.nanos();
        Optional<String> damage;
        try {
            damage = damage(snapshot.getFiles());
        } catch (IOException | RuntimeException unreadable) {
            if (Causes.isShortage(unreadable)) {
                log.warn("snapshot {} is checked again: {}", snapshot.getTermIndex(), Causes.words(unreadable));
                return new Verdict(false, false, ticker.nanos() + SHORTAGE_PAUSE.toNanos());
            }
            damage = Optional.of(unreadable.toString());
        }
        damage.ifPresent(reason -> log.warn(
                "snapshot {} is not sent; unless a newer one has just replaced it, look at this disk: {}",
                snapshot.getTermIndex(),
                reason));
        long now = ticker.nanos();
        return new Verdict(
                damage.isEmpty(), damage.isPresent(), now + Math.max(TRUST.toNanos(), TRUST_FACTOR * (now - begun)));
    }

    private Optional<String> damage(List<FileInfo> files) throws IOException {
        for (FileInfo file : files) {
            if (Files.notExists(file.getPath()) || file.getPath().toFile().length() != file.getFileSize()) {
                return Optional.of(file.getPath() + " is absent or has another size");
            }
        }
        return damageOf.apply(Objects.requireNonNull(files.getFirst().getPath().getParent()));
    }
}
