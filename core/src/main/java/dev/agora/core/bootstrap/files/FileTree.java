package dev.agora.core.bootstrap.files;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A directory with all that is below it, and what of that cannot be read. Links are followed, except those that lead upwards, to another user's files, or to what the tree has anyway. */
final class FileTree {
    private final Path root;
    private final Path real;
    private final SortedSet<Path> paths = new TreeSet<>();
    private final Map<Path, String> unreadable = new TreeMap<>();

    /** Looks through {@code root}, but not into the directories that are passed over. */
    FileTree(Path root, Predicate<Path> isPassedOver) throws IOException {
        Links.requireNoForeignOneTo(root, "root");
        this.root = root;
        this.real = Files.isDirectory(root) ? root.toRealPath() : root; // A pipe has no real path.
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (Links.isForeign(folder)) {
                    unreadable.put(folder, Links.FOREIGN);
                    return FileVisitResult.SKIP_SUBTREE;
                }
                // Above the root lies the mail of other people.
                if (!folder.equals(root) && (isPassedOver.test(folder) || real.startsWith(folder.toRealPath()))) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                paths.add(folder);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isSymbolicLink()) {
                    unreadable.put(file, "it is a link that leads nowhere");
                } else if (Links.isForeign(file)) {
                    unreadable.put(file, Links.FOREIGN);
                } else {
                    paths.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                if (!(failure instanceof FileSystemLoopException)) {
                    unreadable.put(file, MailFile.reason(failure));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** The files and directories that are wanted, sorted. Operators link {@code .Sent Items} to {@code .Sent}, whose mail must not come twice. */
    List<Path> find(Predicate<Path> isWanted) throws IOException {
        Set<Path> wanted = paths.stream().filter(isWanted).collect(Collectors.toCollection(LinkedHashSet::new));
        List<Path> found = new ArrayList<>();
        for (Path path : wanted) {
            Path own = ownName(path);
            if (own.equals(path) || !wanted.contains(own)) {
                found.add(path);
            }
        }
        return found;
    }

    /** Its name without links, as seen from the root. */
    private Path ownName(Path path) throws IOException {
        try {
            return root.resolve(real.relativize(path.toRealPath()));
        } catch (NoSuchFileException gone) {
            return path; // Whoever reads it tells of that.
        }
    }

    /** Tells a reader of all that could not be looked at: it may hold mail. */
    void tellUnreadable(MailSource.Reader reader) {
        unreadable.forEach((path, reason) -> reader.leftOut(path.toString(), reason));
    }
}
