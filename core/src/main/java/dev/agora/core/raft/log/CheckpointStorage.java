package dev.agora.core.raft.log;

import dev.agora.core.runtime.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots as directories {@code snapshot.TERM_INDEX} in Ratis' state machine directory; each holds the files of one checkpoint. A
 * directory appears by rename, so it is whole or absent. Ratis computes the MD5 of a file while it sends it. Safe for all threads.
 */
public final class CheckpointStorage implements StateMachineStorage {
    /** Name of a snapshot: term, index. */
    private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");

    private volatile @Nullable Path directory;
    private volatile @Nullable SnapshotInfo latest;

    @Override
    public void init(RaftStorage storage) throws IOException {
        directory = storage.getStorageDir().getStateMachineDir().toPath();
        Files.createDirectories(home());
        reload();
    }

    /** Looks again at what is on disk, after an install. */
    void reload() throws IOException {
        Optional<Path> newest = newest(home());
        latest = newest.isPresent() ? new FileListSnapshotInfo(files(newest.get()), at(newest.get())) : null;
    }

    /** Ratis has moved the snapshot into a new folder {@code sm}, and syncs nothing. Its files are on disk already. */
    public static void syncInstalled(Path snapshot) throws IOException {
        DurableFiles.sync(snapshot);
        DurableFiles.syncParent(snapshot);
        DurableFiles.syncParent(Objects.requireNonNull(snapshot.getParent()));
    }

    /** The newest snapshot's place in the log. */
    Optional<TermIndex> latestAt() {
        SnapshotInfo present = latest;
        return present == null ? Optional.empty() : Optional.of(present.getTermIndex());
    }

    /** Directory of a snapshot. */
    Path path(TermIndex at) {
        return home().resolve(name(at.getTerm(), at.getIndex()));
    }

    /** An absent directory to write a checkpoint into before {@link #publish}. */
    Path scratch() throws IOException {
        Path scratch = home().resolve("checkpoint.tmp");
        DurableFiles.deleteTree(scratch);
        return scratch;
    }

    /** Makes a written checkpoint the latest snapshot. */
    void publish(Path scratch, TermIndex at) throws IOException {
        Path target = path(at);
        DurableFiles.deleteTree(target);
        Files.move(scratch, target);
        DurableFiles.syncParent(target); // Ratis purges the log behind it.
        reload();
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public void format() {
        // Ratis has made the directory; there is nothing to prepare.
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
        // Ratis calls this between two entries, and to delete a large store takes long. LogCompaction has it done.
    }

    /** Deletes all snapshots in a state machine directory but the newest. May take a second for each gigabyte that the store has let go of. */
    public static void deleteOld(Path home) throws IOException {
        for (Path old : snapshots(home).stream()
                .sorted(Comparator.comparing(CheckpointStorage::at).reversed())
                .skip(1)
                .toList()) {
            DurableFiles.deleteTree(old);
        }
    }

    @Override
    public @Nullable File getSnapshotDir() {
        Path present = directory;
        return present == null ? null : present.toFile();
    }

    private Path home() {
        Path present = directory;
        if (present == null) {
            throw new IllegalStateException("the snapshot storage is not open yet");
        }
        return present;
    }

    private static List<Path> snapshots(Path home) throws IOException {
        if (!DurableFiles.exists(home)) {
            return List.of();
        }
        return DurableFiles.entries(home).stream()
                .filter(path -> NAME.matcher(path.getFileName().toString()).matches())
                .toList();
    }

    /** Name of the snapshot that contains all entries up to one. */
    public static String name(long term, long index) {
        return "snapshot." + term + "_" + index;
    }

    /** The newest snapshot in a state machine directory. */
    static Optional<Path> newest(Path home) throws IOException {
        return snapshots(home).stream().max(Comparator.comparing(CheckpointStorage::at));
    }

    /** The last entry that a snapshot contains, from its name. */
    static TermIndex at(Path snapshot) {
        Matcher matcher = NAME.matcher(snapshot.getFileName().toString());
        if (!matcher.matches()) {
            throw new IllegalArgumentException("no snapshot: " + snapshot);
        }
        return TermIndex.valueOf(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
    }

    private static List<FileInfo> files(Path snapshot) throws IOException {
        return DurableFiles.entries(snapshot).stream()
                .map(path -> new FileInfo(path, null))
                .toList();
    }
}
