package dev.agora.core.store.rocks;

import dev.agora.core.model.BlobId;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.store.MessageCopies;
import dev.agora.core.store.row.Keys;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a message that is damaged in one of RocksDB's {@code .blob} files by a sound copy. Its key is its digest, so any copy will do, and the rest of the replica
 * stays (ADR 82). Runs on the thread that met the damage, while that uses the database; safe for all threads.
 */
final class MessageRepair {
    private static final Logger log = LoggerFactory.getLogger(MessageRepair.class);

    /** More are found again when these are repaired. */
    private static final int MOST_REMEMBERED = 10_000;

    private static final Pattern OF_MESSAGES = Pattern.compile("[Bb]lob|Column family ID mismatch");

    private final RocksDB db;
    private final ColumnFamilyHandle messages;
    private final Lock writing;
    private final Set<BlobId> unreadable = ConcurrentHashMap.newKeySet();
    private final AtomicLong repaired = new AtomicLong();
    private final Repeats warnings = new Repeats(Duration.ofMinutes(1));
    private final Repeats errors = new Repeats(Duration.ofMinutes(1));

    /** Published to all threads. */
    private volatile MessageCopies copies = MessageCopies.NONE;

    /** Whoever else writes to {@code messages} holds {@code writing} meanwhile. */
    MessageRepair(RocksDB db, ColumnFamilyHandle messages, Lock writing) {
        this.db = db;
        this.messages = messages;
        this.writing = writing;
    }

    /** Where damage that is met from now on is repaired from. */
    void takeCopiesFrom(MessageCopies others) {
        copies = others;
    }

    /** Whether a read met damage in a {@code .blob} file, and not in a table. Only RocksDB's words tell. */
    boolean concerns(RocksDBException failed) {
        String words = String.valueOf(failed.getMessage()).replace(db.getName(), "");
        return StoreException.isDamage(failed) && OF_MESSAGES.matcher(words).find();
    }

    /** The bytes of a message that could not be read; null when there is no sound copy, or it was deleted meanwhile. */
    byte @Nullable [] repair(byte[] key) throws RocksDBException {
        return repair(BlobId.of(key), copies);
    }

    private byte @Nullable [] repair(BlobId blob, MessageCopies from) throws RocksDBException {
        if (!isDamaged(blob)) {
            if (unreadable.remove(blob)) {
                repaired.incrementAndGet();
            }
            return db.get(messages, Keys.blob(blob));
        }
        byte[] copy = from.find(blob).orElse(null);
        if (copy != null && replace(blob, copy)) {
            repaired.incrementAndGet();
            unreadable.remove(blob);
            if (warnings.next() > 0) {
                log.warn(
                        "message {} was damaged in {}, and is replaced by a sound copy: look at this disk",
                        blob,
                        db.getName());
            }
        } else if (unreadable.size() < MOST_REMEMBERED && unreadable.add(blob) && errors.next() > 0) {
            log.error(
                    "message {} is damaged in {}, and could not be replaced: see 'agora cluster explain'",
                    blob,
                    db.getName());
        }
        return copy;
    }

    /** Whether the message is there as of now, and cannot be read. */
    private boolean isDamaged(BlobId blob) throws RocksDBException {
        try {
            var _ = db.get(messages, Keys.blob(blob));
            return false;
        } catch (RocksDBException failed) {
            if (concerns(failed)) {
                return true;
            }
            throw failed;
        }
    }

    /** Returns false when an entry does not let go, for it waits for room on the disk. */
    private boolean replace(BlobId blob, byte[] copy) throws RocksDBException {
        try {
            if (!writing.tryLock(1, TimeUnit.SECONDS)) {
                return false;
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            if (isDamaged(blob)) { // A message that was deleted meanwhile must not come back.
                db.put(messages, Keys.blob(blob), copy);
            }
            return true;
        } finally {
            writing.unlock();
        }
    }

    /** The bytes of a message, if they are sound here. Asks nobody, so two damaged nodes do not ask each other for ever. */
    Optional<byte[]> soundCopy(BlobId blob) throws RocksDBException {
        return isDamaged(blob) ? Optional.empty() : Optional.ofNullable(db.get(messages, Keys.blob(blob)));
    }

    /** Tries again what could not be repaired; ends early when the thread is interrupted. */
    void retry(MessageCopies from) throws RocksDBException {
        for (BlobId blob : unreadable) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            var _ = repair(blob, from);
        }
    }

    /** How many messages are known to be damaged, up to {@value #MOST_REMEMBERED}. */
    int unreadable() {
        return unreadable.size();
    }

    /** How many damaged messages were replaced or deleted since the database was opened. */
    long repaired() {
        return repaired.get();
    }
}
