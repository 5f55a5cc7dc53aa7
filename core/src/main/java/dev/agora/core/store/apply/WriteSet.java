package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Overlays a state with writes that are not stored yet, so that reads see them. Sets nest, so that an operation's
 * writes are dropped when it is refused. Confined to the applying thread.
 */
public final class WriteSet implements StateReader {
    private final StateReader base;
    private final Map<Table, TreeMap<byte[], Optional<byte[]>>> writes = new EnumMap<>(Table.class);
    private final SortedMap<AccountId, Effects.Move> moves = new TreeMap<>();

    /** No writes yet, over {@code base}. */
    public WriteSet(StateReader base) {
        this.base = base;
    }

    /** The writes of a table in ascending order of key; empty = the key is removed. */
    public NavigableMap<byte[], Optional<byte[]>> writes(Table table) {
        return writes.computeIfAbsent(table, _ -> new TreeMap<>(Arrays::compareUnsigned));
    }

    /** Typed reads of the state with these writes. */
    MailReads reads() {
        return new MailReads(this);
    }

    /** Whether the log has reached one of the {@link LogFormats}. */
    boolean hasFormat(int format) {
        return reads().logFormat() >= format;
    }

    /** The number of keys that are set or removed. */
    int size() {
        int size = 0;
        for (Map<byte[], ?> rows : writes.values()) {
            size += rows.size();
        }
        return size;
    }

    /** Sets a key. */
    void put(Table table, byte[] key, byte[] value) {
        writes(table).put(key, Optional.of(value));
    }

    /** Removes a key. */
    void delete(Table table, byte[] key) {
        writes(table).put(key, Optional.empty());
    }

    /** Notes that these writes move an account. */
    void moved(AccountId account, Effects.Move move) {
        moves.merge(account, move, Effects.Move::and);
    }

    /** The accounts that these writes move. */
    public SortedMap<AccountId, Effects.Move> moves() {
        return moves;
    }

    /** Takes over another set's writes and moves. */
    void merge(WriteSet later) {
        later.writes.forEach((table, rows) -> writes(table).putAll(rows));
        later.moves.forEach(this::moved);
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        Map<byte[], Optional<byte[]>> rows = writes.get(table);
        Optional<byte[]> written = rows == null ? null : rows.get(key);
        return written == null ? base.get(table, key) : written.orElse(null);
    }

    @Override
    public List<byte @Nullable []> getAll(Table table, List<byte[]> keys) {
        List<byte @Nullable []> values = base.getAll(table, keys);
        Map<byte[], Optional<byte[]>> rows = writes.get(table);
        if (rows == null || rows.isEmpty()) {
            return values;
        }
        List<byte @Nullable []> present = new ArrayList<>(values);
        for (int index = 0; index < keys.size(); index++) {
            Optional<byte[]> written = rows.get(keys.get(index));
            if (written != null) {
                present.set(index, written.orElse(null));
            }
        }
        return present;
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        TreeMap<byte[], Optional<byte[]>> rows = writes.get(table);
        TreeMap<byte[], Optional<byte[]>> own = new TreeMap<>(Arrays::compareUnsigned);
        if (rows != null && Arrays.compareUnsigned(from, to) < 0) {
            own.putAll(rows.subMap(from, to));
        }
        if (own.isEmpty()) {
            base.scan(table, from, to, visitor);
            return;
        }
        Merge merge = new Merge(own, visitor);
        base.scan(table, from, to, merge);
        merge.finish();
    }

    /** Merges the pending rows into a scan of the underlying state. */
    private static final class Merge implements RowVisitor {
        private final NavigableMap<byte[], Optional<byte[]>> own;
        private final RowVisitor visitor;
        private boolean goesOn = true;

        Merge(NavigableMap<byte[], Optional<byte[]>> own, RowVisitor visitor) {
            this.own = own;
            this.visitor = visitor;
        }

        @Override
        public boolean row(byte[] key, byte[] value) {
            while (goesOn && !own.isEmpty() && Arrays.compareUnsigned(own.firstKey(), key) < 0) {
                visitFirst();
            }
            if (goesOn && !own.isEmpty() && Arrays.equals(own.firstKey(), key)) {
                visitFirst();
            } else if (goesOn) {
                goesOn = visitor.row(key, value);
            }
            return goesOn;
        }

        void finish() {
            while (goesOn && !own.isEmpty()) {
                visitFirst();
            }
        }

        private void visitFirst() {
            Map.Entry<byte[], Optional<byte[]>> first = own.firstEntry();
            own.remove(first.getKey());
            if (first.getValue().isPresent()) {
                goesOn = visitor.row(first.getKey(), first.getValue().get());
            }
        }
    }
}
