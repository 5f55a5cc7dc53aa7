package dev.agora.core.bootstrap.files;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserPrincipal;

/**
 * Keeps commands from following symbolic links that another user has planted. Root runs them, and would read, cut or delete any file for that user. A link that
 * is made after the check is not found. Blocks; safe for all threads.
 */
public final class Links {
    static final String FOREIGN = "it is a link to what another user owns";

    private Links() {}

    /** Whether a path is a link whose maker is neither root nor the owner of what it leads to. */
    static boolean isForeign(Path path) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            return false;
        }
        UserPrincipal maker = Files.getOwner(path, LinkOption.NOFOLLOW_LINKS);
        return !maker.getName().equals("root") && !maker.equals(Files.getOwner(path));
    }

    /** Checks each level of a path that exists; links of the user {@code trusted} pass. */
    static void requireNoForeignOneTo(Path root, String trusted) throws IOException {
        for (Path way = root.toAbsolutePath(); way != null; way = way.getParent()) {
            if (isForeign(way)
                    && !Files.getOwner(way, LinkOption.NOFOLLOW_LINKS).getName().equals(trusted)) {
                throw new IOException(way + " is not followed: " + FOREIGN + "; name its target if you mean that");
            }
        }
    }

    /**
     * Checks a directory that Agora has written or will write, and the way to it. Agora makes no links.
     *
     * @param glob the entries of the directory that are Agora's, with all that is below them
     * @throws IOException naming the first link
     */
    public static void requireNoneIn(Path directory, String glob) throws IOException {
        requireNoForeignOneTo(directory, System.getProperty("user.name", "root"));
        if (Files.isDirectory(directory)) {
            for (Path entry : DurableFiles.entries(directory, glob)) {
                requireNoneBelow(entry);
            }
        }
    }

    private static void requireNoneBelow(Path entry) throws IOException {
        Files.walkFileTree(entry, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes kind) throws IOException {
                if (kind.isSymbolicLink()) {
                    throw new IOException(
                            file + " is a link, which is not followed: remove it, or name another directory");
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                // A NAS puts closed folders of its own everywhere, and another run may be removing files.
                if (failure instanceof AccessDeniedException || failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
    }
}
