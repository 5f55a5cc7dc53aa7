package dev.agora.core.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether a name still leads to a file that this process holds open. The system lets a process go on using a removed file without a word,
 * and gives its inode to no other file meanwhile. Safe for all threads; blocks.
 */
public final class HeldFile {
    private static final Logger log = LoggerFactory.getLogger(HeldFile.class);

    private final Path name;

    /** Empty when the disk gave an error; then only a removal is noticed. */
    private final Optional<Object> inode;

    private HeldFile(Path name, Optional<Object> inode) {
        this.name = name;
        this.inode = inode;
    }

    /** The file that has this name now. */
    public static HeldFile at(Path name) {
        try {
            return new HeldFile(name, Optional.of(inode(name)));
        } catch (IOException failed) {
            log.debug("the inode of {} is not known", name, failed);
            return new HeldFile(name, Optional.empty());
        }
    }

    /** Whether the name is gone, or leads to another file. False while the disk gives an error. */
    public boolean isDisplaced() {
        try {
            Object now = inode(name);
            return !inode.orElse(now).equals(now);
        } catch (NoSuchFileException gone) {
            return true;
        } catch (IOException failed) {
            log.debug("{} cannot be looked at", name, failed);
            return false;
        }
    }

    private static Object inode(Path name) throws IOException {
        return Files.readAttributes(name, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .fileKey();
    }
}
