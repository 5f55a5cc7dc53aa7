package dev.agora.core.store.rocks;

import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.UnavailableException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The store cannot be opened, read or written; the message names the directory and the remedy. */
public final class StoreException extends UnavailableException {
    private static final long serialVersionUID = 1L;

    private static final String BAD_SECTOR =
            "(\\d+\\.(?:sst|blob|log)|MANIFEST-\\d+|CURRENT|IDENTITY): Input/output error";
    /** RocksDB calls a bad sector and a lost file errors of I/O, as it does those that pass. */
    private static final Pattern LOST = Pattern.compile(
            "(pread|read|reading|size)\\b.*/((\\d+\\.(sst|blob)|MANIFEST-\\d+): No such file|" + BAD_SECTOR + ")");

    private static final Pattern UNREAD = Pattern.compile("/" + BAD_SECTOR);

    private final boolean damaged;
    private final boolean full;

    StoreException(String message, @Nullable Throwable cause) {
        this(message, cause, false, false);
    }

    StoreException(String message, @Nullable Throwable cause, boolean damaged, boolean full) {
        super(message, cause);
        this.damaged = damaged;
        this.full = full;
    }

    /** Whether a failure of RocksDB says that what it once wrote cannot be read. */
    static boolean isDamage(RocksDBException failed) {
        return (failed.getStatus() != null && failed.getStatus().getCode() == Status.Code.Corruption)
                || LOST.matcher(String.valueOf(failed.getMessage())).find();
    }

    /** Whether {@code failure} names an error of the device in a file of that database, and no bad sector is found in the file now. Blocks. */
    static boolean hasPassed(Path database, String failure) {
        Matcher file = UNREAD.matcher(failure);
        try {
            return file.find() && !BadSectors.areIn(database.resolve(file.group(1)));
        } catch (NoSuchFileException dropped) {
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Whether the files on disk are damaged, so that the store has to be built again. */
    public boolean isDamaged() {
        return damaged;
    }

    /** Whether the disk had no space: nothing is damaged, and a repeat succeeds when there is some. */
    public boolean isFull() {
        return full;
    }
}
