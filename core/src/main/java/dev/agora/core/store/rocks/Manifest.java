package dev.agora.core.store.rocks;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks RocksDB's MANIFEST, the list of its files, and has a damaged one written anew from memory. RocksDB reads it only when it opens, and copies it unread into
 * each snapshot and backup. The layout is that of its {@code log_format.h}. Safe for all threads, which take turns.
 */
final class Manifest {
    private static final Logger log = LoggerFactory.getLogger(Manifest.class);
    private static final int BLOCK_BYTES = 32 * 1024;

    /** Of a record: checksum 4, length 2, type 1. The checksum covers the type and the content. */
    private static final int HEAD_BYTES = 7;

    /** RocksDB begins a new MANIFEST when the present one has this size and has grown by this share. Its default is 1 GiB, and writes wait while a snapshot copies the file. */
    static final long USUAL_BYTES = 8L << 20;

    private static final int USUAL_GROWTH_PERCENT = 500;

    private final RocksDB db;
    private final Runnable flush;

    /** {@code flush} makes RocksDB write a table. */
    Manifest(RocksDB db, Runnable flush) {
        this.db = db;
        this.flush = flush;
    }

    /** Returns when it is sound. @throws RocksDBException when it cannot be opened or replaced */
    synchronized void mend() throws RocksDBException {
        if (isSound()) {
            return;
        }
        log.warn(
                "the MANIFEST or OPTIONS in {} is damaged or lost, and is written anew: look at this disk",
                db.getName());
        try {
            limit(0, 0);
            flush.run();
        } finally {
            limit(USUAL_BYTES, USUAL_GROWTH_PERCENT);
        }
        if (!isSound()) {
            throw new RocksDBException("its MANIFEST is damaged, also after it was written anew");
        }
    }

    private boolean isSound() throws RocksDBException {
        RocksDB.LiveFiles live = db.getLiveFiles(false);
        try {
            for (String file : live.files) {
                if (file.startsWith("/OPTIONS-")) { // Each copy needs it, and each change of an option writes it anew.
                    Files.copy(Path.of(db.getName(), file), OutputStream.nullOutputStream());
                } else if (file.startsWith("/MANIFEST-")
                        && !isSound(Path.of(db.getName(), file), live.manifestFileSize)) {
                    return false;
                }
            }
            return true;
        } catch (NoSuchFileException lost) {
            // RocksDB may have begun a new one meanwhile.
            return !db.getLiveFiles(false).files.equals(live.files) && isSound();
        } catch (FileSystemException notOpened) {
            throw new RocksDBException(notOpened.toString());
        } catch (IOException badSector) {
            return false;
        }
    }

    /** Reads only so many bytes, for RocksDB may be appending. */
    private static boolean isSound(Path file, long bytes) throws IOException {
        try (InputStream input = Files.newInputStream(file)) {
            for (long left = bytes; left > 0; left -= BLOCK_BYTES) {
                byte[] block = new byte[(int) Math.min(left, BLOCK_BYTES)];
                if (input.readNBytes(block, 0, block.length) < block.length || !hasSoundRecords(block)) {
                    return false;
                }
            }
            return true;
        }
    }

    private static boolean hasSoundRecords(byte[] block) {
        ByteBuffer records = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
        while (records.remaining() >= HEAD_BYTES) {
            int checksum = records.getInt();
            int covered = 1 + Short.toUnsignedInt(records.getShort());
            if (covered > records.remaining()
                    || checksum != BlobFileCheck.checksum(block, records.position(), covered)) {
                return false;
            }
            records.position(records.position() + covered);
        }
        return true;
    }

    /** RocksDB can change these two options while it runs, but the builder of its Java API does not know them. */
    private void limit(long bytes, int growthPercent) throws RocksDBException {
        String[] names = {"max_manifest_file_size", "max_manifest_space_amp_pct"};
        String[] values = {Long.toString(bytes), Integer.toString(growthPercent)};
        try {
            var options = MutableDBOptions.class.getDeclaredConstructor(String[].class, String[].class);
            options.setAccessible(true);
            db.setDBOptions(options.newInstance(names, values));
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of RocksDB builds MutableDBOptions in another way", changed);
        }
    }
}
