package dev.agora.core.store.rocks;

import dev.agora.core.model.BlobId;
import dev.agora.core.runtime.Turns;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Reads the rows of a database as of one moment. A damaged message is repaired on the way; without a sound copy it is read as absent, so that the others can be
 * read. All other damage fails the read. Confined to one read.
 */
record RocksReader(
        RocksDB db,
        Function<Table, ColumnFamilyHandle> handles,
        ReadOptions options,
        MessageRepair repair,
        Function<RocksDBException, StoreException> failure)
        implements StateReader {
    /** A longer list is read again as a computation, which waits for its place: an account's mailboxes can have megabytes. */
    private static final int FEW_ROWS = 1000;

    @Override
    public <T> List<T> list(Table table, byte[] prefix, BiFunction<byte[], byte[], T> decode) {
        List<T> first = list(table, prefix, Keys.after(prefix), FEW_ROWS, decode);
        return first.size() < FEW_ROWS ? first : Turns.whole(() -> StateReader.super.list(table, prefix, decode));
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        try {
            return db.get(handles.apply(table), options, key);
        } catch (RocksDBException failed) {
            if (table == Table.BLOBS && repair.concerns(failed)) {
                return repaired(key);
            }
            throw failure.apply(failed);
        }
    }

    private byte @Nullable [] repaired(byte[] key) {
        try {
            return repair.repair(key);
        } catch (RocksDBException failed) {
            throw failure.apply(failed);
        }
    }

    @Override
    public List<byte @Nullable []> getAll(Table table, List<byte[]> keys) {
        if (keys.size() <= 1) { // RocksDB insists on a key, and reads a single one quicker.
            return keys.isEmpty() ? List.of() : Collections.singletonList(get(table, keys.getFirst()));
        }
        if (KeyRun.isRun(keys)) {
            return KeyRun.read(this, table, keys);
        }
        try {
            List<byte @Nullable []> values = new ArrayList<>(keys.size());
            values.addAll(db.multiGetAsList(options, Collections.nCopies(keys.size(), handles.apply(table)), keys));
            // RocksDB's Java API gives null for a damaged row too. Only the read of one row tells them apart.
            for (int index = 0; index < keys.size(); index++) {
                if (values.get(index) == null) {
                    values.set(index, get(table, keys.get(index)));
                }
            }
            return values;
        } catch (RocksDBException failed) {
            throw failure.apply(failed);
        }
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        if (table == Table.BLOBS) {
            int unreadable = scanMessages(from, to, visitor);
            if (unreadable > 0) {
                throw new StoreException(DamagedMessages.words(unreadable), null);
            }
            return;
        }
        try {
            iterate(table, from, to, visitor);
        } catch (RocksDBException failed) {
            throw failure.apply(failed);
        }
    }

    /** Scans the bytes of messages, and returns how many it had to leave out. Ends early when the thread is interrupted at one of those. */
    int scanMessages(byte[] from, byte[] to, RowVisitor visitor) {
        byte[][] next = {from};
        int unreadable = 0;
        while (unreadable == 0 || !Thread.currentThread().isInterrupted()) {
            try {
                iterate(Table.BLOBS, next[0], to, (key, value) -> {
                    next[0] = Keys.after(key);
                    return visitor.row(key, value);
                });
                break;
            } catch (RocksDBException failed) {
                byte[] key = (repair.concerns(failed) ? firstMessage(next[0], to) : Optional.<byte[]>empty())
                        .orElseThrow(() -> failure.apply(failed));
                next[0] = Keys.after(key);
                byte[] value = get(Table.BLOBS, key);
                if (value == null) {
                    unreadable++;
                } else if (!visitor.row(key, value)) {
                    break;
                }
            }
        }
        return unreadable;
    }

    /** An iterator that fails does not tell at which key. The table of uses has the same digests, and those of messages that are only files. */
    private Optional<byte[]> firstMessage(byte[] from, byte[] to) {
        List<byte[]> first = new ArrayList<>();
        scan(Table.BLOB_USES, from, to, (use, _) -> {
            byte[] key = Arrays.copyOf(use, BlobId.BYTES);
            if (hasMessage(key)) {
                first.add(key);
            }
            return first.isEmpty();
        });
        return first.stream().findFirst();
    }

    /** Whether a message is a row, sound or not. It may be a file as well. */
    private boolean hasMessage(byte[] key) {
        try {
            return db.get(handles.apply(Table.BLOBS), options, key) != null;
        } catch (RocksDBException damaged) {
            return true;
        }
    }

    private void iterate(Table table, byte[] from, byte[] to, RowVisitor visitor) throws RocksDBException {
        try (Slice end = new Slice(to);
                ReadOptions bounded = new ReadOptions(options).setIterateUpperBound(end);
                RocksIterator rows = db.newIterator(handles.apply(table), bounded)) {
            rows.seek(from);
            while (rows.isValid() && visitor.row(rows.key(), rows.value())) {
                rows.next();
            }
            rows.status();
        }
    }
}
