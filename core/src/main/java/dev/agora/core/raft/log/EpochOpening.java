package dev.agora.core.raft.log;

import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.directory.OrphanedBlobs;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a cluster go on from one replica alone: applies all that its log holds, writes the state as the first snapshot of a new group whose only
 * voter is this node, and switches the identity to it. A kill leaves the old epoch, the new one, or a state between them, which
 * {@code Replica} doubts. The replica must be closed.
 */
public final class EpochOpening {
    private static final Logger log = LoggerFactory.getLogger(EpochOpening.class);

    private final DataDirectory directory;
    private final LogApplier applier;

    /** For the closed replica in {@code directory}, whose state is {@code applier}. */
    public EpochOpening(DataDirectory directory, LogApplier applier) {
        this.directory = directory;
        this.applier = applier;
    }

    /** Puts the snapshot in the place of an empty state, as {@link #begin} would, so that it can be checked first. */
    public void prepare() throws IOException {
        if (applier.lastApplied().index() == 0) {
            var _ = LogReplay.installSnapshot(
                    directory.group(directory.identity().replica().orElseThrow()), applier);
        }
    }

    /** Begins {@code epoch}; blocks while the state is copied. @throws IOException when the log cannot be read or the disk is full */
    public void begin(long epoch, Instant now) throws IOException {
        ClusterEpoch before = directory.identity().replica().orElseThrow();
        ClusterEpoch begun = new ClusterEpoch(before.cluster(), epoch);
        Path old = directory.group(before);
        OrphanedBlobs.expect(directory.path());
        boolean isWhole = replay(old, before);
        AppliedEntry last = applier.lastApplied();
        if (last.index() == 0 && LogInspection.of(old).lastIndex() < 0 && hadEntries()) {
            throw new IOException("log and store are both lost: move data.path away and run 'agora restore'");
        }
        applier.beginEpoch(epoch, now);
        // This counts as an entry, so a store from before it is known to be behind the snapshot.
        applier.skip(new AppliedEntry(last.term(), last.index() + 1));
        Path group = directory.group(begun);
        DurableFiles.deleteTree(group);
        AppliedEntry at = snapshot(group);
        RaftMeta.write(group, at.term()); // Terms go on rising: entries of two epochs are never taken for the same.
        DurableFiles.sync(group);
        DurableFiles.syncParent(group);
        directory.change(identity -> identity.alone(begun));
        if (!isWhole) {
            Path kept = SetAside.damaged(directory.path(), old, now);
            log.warn(
                    "the log cannot be read behind entry {}, or does not fit the store; its files are kept in {}",
                    last.index(),
                    kept);
        } else if (DurableFiles.exists(old)) {
            DurableFiles.deleteTree(Files.move(old, group.resolve(LogRepair.DISCARDED)));
            DurableFiles.syncParent(old); // Else it might come back, and be taken for a log that a copy has covered.
        }
        log.warn(
                "cluster {} goes on from this node's data alone, behind entry {}: epoch {}",
                begun.cluster(),
                at.index(),
                epoch);
    }

    /** Applies the log; false when it may hold more, or the store is of an earlier epoch. A second try must apply nothing: the entry that the first one added would lead it over a gap. */
    private boolean replay(Path group, ClusterEpoch before) throws IOException {
        if (applier.epoch() <= before.epoch()) {
            // A store of an earlier epoch may have other entries at the same indexes.
            return LogReplay.run(group, applier) && applier.epoch() == before.epoch();
        }
        LogInspection.Finding found = LogInspection.of(group);
        return found.damage().isEmpty()
                && found.lastIndex() <= applier.lastApplied().index();
    }

    private boolean hadEntries() throws IOException {
        return LogMark.read(directory.path(), directory.identity().data())
                .filter(found -> found.marked().index() > 0)
                .isPresent();
    }

    private AppliedEntry snapshot(Path group) throws IOException {
        Path machine = Files.createDirectories(group.resolve("sm"));
        Path scratch = machine.resolve("checkpoint.tmp");
        AppliedEntry at = applier.checkpoint(scratch);
        Files.move(scratch, machine.resolve(CheckpointStorage.name(at.term(), at.index())));
        DurableFiles.sync(machine);
        return at;
    }
}
