package dev.agora.core.raft.directory;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.PosixProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves from the sweep the large messages whose rows may be lost. When a node goes on from an older history or an empty one, a file that no row
 * names need not be deleted mail (ADR 137). Stateless; blocks.
 */
public final class OrphanedBlobs {
    private static final Logger log = LoggerFactory.getLogger(OrphanedBlobs.class);

    /** In the data directory, from such a break until the files are saved. */
    private static final String DUE = "orphans-due";

    private OrphanedBlobs() {}

    /** Notes that the history in a data directory breaks off. On disk when this returns. */
    public static void expect(Path data) throws IOException {
        if (DurableFiles.exists(data.resolve(SetAside.BLOBS)) && !DurableFiles.exists(data.resolve(DUE))) {
            DurableFiles.replace(data.resolve(DUE), new byte[0]);
        }
    }

    /** After a break, links the files in {@code blobs} that no row names into {@code damaged-DATE}. To be called before each sweep, with all rows applied. */
    public static void keep(Path blobs, Predicate<Path> isUnnamed) throws IOException {
        Path data = Objects.requireNonNull(blobs.getParent());
        Path due = data.resolve(DUE);
        if (!DurableFiles.exists(due)) {
            return;
        }
        boolean isElsewhere =
                DirectoryCheck.partsElsewhere(data).contains(SetAside.BLOBS); // Copies would fill the log's disk.
        Path kept = SetAside.damagedFolder(
                isElsewhere ? blobs : data, Files.getLastModifiedTime(due).toInstant());
        List<Path> setAside = SetAside.folders(data);
        long count = 0;
        for (Path folder : SetAside.blobFolders(blobs)) {
            for (Path file : DurableFiles.entries(folder)) {
                Path name = data.relativize(file);
                if (isUnnamed.test(file) && setAside.stream().noneMatch(other -> Files.exists(other.resolve(name)))) {
                    SetAside.linkFile(file, kept.resolve(name));
                    count++;
                }
            }
        }
        if (count > 0) {
            PosixProcess.syncFileSystem(kept);
            log.warn(
                    "{} large messages are in no mailbox of the data that this node goes on from. They are kept in {};"
                            + " see docs/disks-and-recovery.md if mail is missing",
                    count,
                    kept);
        }
        Files.delete(due);
    }
}
