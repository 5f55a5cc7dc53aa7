package dev.agora.core.raft.directory;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.PosixProcess;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Refuses a data directory that this process must not use or cannot write, before anything on disk has changed. Stateless. */
public final class DirectoryCheck {
    /** What tells that a directory is a node's: one of these is there from the first start on. */
    private static final Set<String> OURS = Set.of(DirectoryLock.FILE, DataDirectory.IDENTITY, DataDirectory.RAFT);

    /** What a new file system has of its own. It belongs to root. */
    static final String OF_THE_DISK = "lost+found";

    /** Where an operator keeps earlier data, when the directory is a mount point and cannot be moved. */
    private static final String OLD = "old";

    private static final int NAMES_SHOWN = 3;

    private DirectoryCheck() {}

    /**
     * Accepts a directory of this process's user that is empty or a node's, and one that can be made.
     *
     * @throws IOException else, with what was found and the remedy
     */
    public static void require(Path path) throws IOException {
        if (!Files.exists(path)) {
            requireRoomFor(path);
            return;
        }
        if (!Files.isDirectory(path)) {
            throw new IOException("data.path " + path + " is a file; name a directory by data.path");
        }
        Path directory = path.toRealPath();
        requireOwn(directory, directory);
        requireWritable(directory, directory);
        List<Path> entries = DurableFiles.entries(directory);
        if (entries.stream().noneMatch(entry -> OURS.contains(name(entry)))) {
            requireEmpty(directory, entries);
        }
        for (Path entry : entries) {
            requireOwn(directory, entry);
        }
    }

    /** The parts of a data directory that are links, or lie on another device. The node cannot move those when it sets its data aside. */
    public static List<String> partsElsewhere(Path path) throws IOException {
        List<String> parts = new ArrayList<>();
        for (String name : List.of(
                DataDirectory.RAFT, DataDirectory.STORE, DataDirectory.SEARCH, SetAside.BLOBS, SetAside.ASIDE)) {
            Path part = path.resolve(name);
            if (Files.isSymbolicLink(part)
                    || (Files.exists(part)
                            && !Files.getAttribute(part, "unix:dev").equals(Files.getAttribute(path, "unix:dev")))) {
                parts.add(name);
            }
        }
        return parts;
    }

    private static void requireRoomFor(Path path) throws IOException {
        Path above = path.toAbsolutePath();
        while (above.getParent() != null && !Files.exists(above)) {
            above = above.getParent();
        }
        requireWritable(path, above);
    }

    /** A start as another user, such as root, would leave files that the next start as the owner cannot open. */
    private static void requireOwn(Path directory, Path entry) throws IOException {
        if (OF_THE_DISK.equals(name(entry)) || isOwn(entry)) {
            return;
        }
        String owner = Files.getOwner(entry, LinkOption.NOFOLLOW_LINKS).getName();
        String subject = directory.equals(entry) ? "data directory " + directory : entry + " in the data directory";
        throw new IOException(subject + " belongs to " + owner + ", and this process runs as " + PosixProcess.userName()
                + "; run it as " + owner + ", or give the directory to " + PosixProcess.userName() + " by 'chown -R'");
    }

    private static boolean isOwn(Path entry) throws IOException {
        try {
            return PosixProcess.user() == (int) Files.getAttribute(entry, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException gone) {
            return true; // A node runs in the directory, which its lock will tell.
        }
    }

    private static void requireWritable(Path directory, Path there) throws IOException {
        if (Files.isWritable(there) && Files.isExecutable(there)) {
            return;
        }
        FileStore disk = Files.getFileStore(there);
        if (disk.isReadOnly()) {
            throw new IOException("data directory " + directory + " is on a read-only disk (" + disk
                    + "); mount it writable, or choose another data.path");
        }
        String subject = directory.equals(there)
                ? "data directory " + directory + " cannot be written"
                : "data directory " + directory + " cannot be made, for " + there + " cannot be written";
        throw new IOException(subject + " by " + PosixProcess.userName() + ": it belongs to "
                + Files.getOwner(there).getName() + "; make " + directory + " writable for " + PosixProcess.userName()
                + ", or choose another data.path");
    }

    private static void requireEmpty(Path path, List<Path> entries) throws IOException {
        List<String> foreign = entries.stream()
                .map(DirectoryCheck::name)
                .filter(name -> !name.equals(OF_THE_DISK) && !name.equals(OLD))
                .sorted()
                .toList();
        if (!foreign.isEmpty()) {
            String more = foreign.size() > NAMES_SHOWN ? " and " + (foreign.size() - NAMES_SHOWN) + " more" : "";
            throw new IOException("data.path " + path + " holds something else than a node's data ("
                    + String.join(", ", foreign.subList(0, Math.min(NAMES_SHOWN, foreign.size()))) + more
                    + "); name an empty or a new directory by data.path. Earlier data of this node may stay in "
                    + path.resolve(OLD));
        }
    }

    private static String name(Path entry) {
        Path name = entry.getFileName();
        return name == null ? "" : name.toString();
    }
}
