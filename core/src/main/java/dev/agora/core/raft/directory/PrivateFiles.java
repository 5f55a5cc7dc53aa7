package dev.agora.core.raft.directory;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a data directory its owner's alone: 0700, its files 0600. Files that an earlier version or a restore left open to others are closed;
 * what is made later is private by the process's own mask. Confined to the thread that walks the directory.
 */
public final class PrivateFiles extends SimpleFileVisitor<Path> {
    private static final Logger log = LoggerFactory.getLogger(PrivateFiles.class);
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

    private int changed;

    private PrivateFiles() {}

    /**
     * Closes the directory at once, which keeps others from all that is in it, and then each file, on a thread of its own: there may be
     * a million. Says in one line when something had to be changed.
     *
     * @return the thread
     * @throws IOException when the directory's rights cannot be changed
     */
    public static Thread close(Path directory) throws IOException {
        Path real = directory.toRealPath();
        PrivateFiles files = new PrivateFiles();
        files.set(real, DIRECTORY);
        return Thread.ofPlatform().daemon().name("private-files").start(() -> files.walk(real));
    }

    private void walk(Path directory) {
        try {
            Files.walkFileTree(directory, this);
        } catch (IOException failed) {
            log.warn("the rights of the files in {} could not all be looked at: {}", directory, failed.toString());
        }
        if (changed > 0) {
            log.warn(
                    "data directory {} or files in it had other rights than 0700 and 0600: {} were changed, only their owner may"
                            + " read them now",
                    directory,
                    changed);
        }
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        if (directory.endsWith(DirectoryCheck.OF_THE_DISK)) {
            return FileVisitResult.SKIP_SUBTREE;
        }
        set(directory, DIRECTORY);
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (attributes.isRegularFile()) {
            set(file, FILE);
        }
        return FileVisitResult.CONTINUE;
    }

    /** The node works meanwhile, so files go away. Only root may read the folder that the file system has of its own. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException || file.endsWith(DirectoryCheck.OF_THE_DISK)) {
            return FileVisitResult.CONTINUE;
        }
        throw failure;
    }

    private void set(Path path, Set<PosixFilePermission> wanted) throws IOException {
        try {
            if (!Files.getPosixFilePermissions(path).equals(wanted)) {
                Files.setPosixFilePermissions(path, wanted);
                changed++;
            }
        } catch (NoSuchFileException gone) {
            log.trace("{} is gone", path);
        }
    }
}
