package dev.agora.core.bus;

import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the epoch as a decimal number in a file. The file is replaced atomically and synced, even if the thread is
 * interrupted. Confined to the bus lane.
 */
public final class EpochFile implements EpochStore {
    private static final Logger log = LoggerFactory.getLogger(EpochFile.class);

    private final Path file;

    /** The file {@code epoch} of a data directory. */
    public EpochFile(Path directory) {
        this.file = directory.resolve("epoch");
    }

    @Override
    public long load() throws IOException {
        String text;
        try {
            text = BadSectors.textOrEmpty(file).strip();
        } catch (NoSuchFileException absent) {
            return 0;
        }
        if (!text.matches("[0-9]{1,18}")) {
            log.warn("{} is damaged and is written anew; the other nodes tell the last epoch. Look at this disk", file);
            return 0;
        }
        return Long.parseLong(text);
    }

    @Override
    public void store(long epoch) throws IOException {
        DurableFiles.replace(file, (epoch + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}
