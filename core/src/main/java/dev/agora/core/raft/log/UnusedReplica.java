package dev.agora.core.raft.log;

import dev.agora.core.model.ClusterId;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.DirectoryLock;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.OtherLogs;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A data directory that no node uses: one that was set aside, a backup, or that of another cluster.
 *
 * @param folder the directory
 * @param cluster the cluster whose data it holds
 * @param log the directory of its Raft group; empty when its store is all there is
 */
public record UnusedReplica(Path folder, ClusterId cluster, Optional<Path> log) {
    private static final String IMPORTED = "imported";
    private static final String INCOMPLETE = "incomplete";
    private static final String REPLAYED = "log-replayed";

    /** Looks at a directory. @throws IOException when it holds no cluster's data, or a node uses it; the message names it */
    public static UnusedReplica of(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException(folder + " is not a directory");
        }
        if (DirectoryLock.isTaken(folder)) {
            throw new IOException("a node uses " + folder + "; stop it, or import a copy");
        }
        Identity identity;
        try {
            identity = DataDirectory.read(folder);
        } catch (NoSuchFileException absent) {
            throw new IOException(
                    folder + " is no data directory of a node: 'agora restore' reads a backup, and"
                            + " 'agora import ADDRESS' with --maildir or --mbox reads mail files",
                    absent);
        }
        ClusterEpoch replica = identity.replica()
                .orElseThrow(() -> new IOException(folder + " is the directory of a node that holds no data"));
        Path log = folder.resolve(DataDirectory.RAFT).resolve(replica.uuid().toString());
        return new UnusedReplica(folder, replica.cluster(), Optional.of(log));
    }

    /** Whether a folder holds a replica whose import has not ended. @throws IOException when that cannot be read: the folder may hold mail that nobody else has */
    public static boolean awaitsImport(Path folder) throws IOException {
        return !Files.isRegularFile(folder)
                && DurableFiles.exists(folder.resolve(DataDirectory.IDENTITY))
                && !DurableFiles.exists(folder.resolve(IMPORTED))
                && !DurableFiles.exists(folder.resolve(INCOMPLETE))
                && DataDirectory.read(folder).replica().isPresent();
    }

    /** Applies what the log holds and the store in {@code applier}, opened from this directory, does not. False when a part of the log cannot be read. */
    public boolean applyLog(LogApplier applier) throws IOException {
        if (log.isEmpty()) {
            return true;
        }
        DurableFiles.replace(folder.resolve(REPLAYED), new byte[0]);
        return LogReplay.run(log.get(), applier);
    }

    /** Whether its store is still as clients saw it last. The log may hold entries that were never committed. */
    public boolean isAsShown() throws IOException {
        return !DurableFiles.exists(folder.resolve(REPLAYED)) && !DurableFiles.exists(folder.resolve(IMPORTED));
    }

    /** Whether it came without a store, so that only its log tells what clients saw; false once it is imported. */
    public boolean isOnlyALog() throws IOException {
        return DurableFiles.exists(folder.resolve(OtherLogs.LOG_ONLY))
                && !DurableFiles.exists(folder.resolve(IMPORTED));
    }

    /** Notes that its import has ended, with a word on what that brought. */
    public void imported(String summary, boolean isWhole) throws IOException {
        Files.writeString(folder.resolve(isWhole ? IMPORTED : INCOMPLETE), summary + "\n");
    }
}
