package dev.agora.core.store.apply;

import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Takes the oldest rows of a table that is ordered by time. Within one purge a step begins where the last one began, because RocksDB goes past each row that was
 * deleted lately. Confined to the applying thread.
 */
final class DueRows {
    /** Rows that one step takes. */
    static final int MOST = 500;

    static final DueRows MESSAGES = new DueRows(Table.DUE, Keys.PURGED_FROM, LogFormats.RUN_DIGESTS);
    static final DueRows UPLOADS = new DueRows(Table.UPLOADS, Keys.UPLOADS_PURGED_FROM, LogFormats.NOTED_PROGRESS);

    private final Table table;
    private final byte[] markKey;
    private final int markedSinceFormat;

    private DueRows(Table table, byte[] markKey, int markedSinceFormat) {
        this.table = table;
        this.markKey = markKey;
        this.markedSinceFormat = markedSinceFormat;
    }

    /** The next rows that {@link MailReads#due} finds; {@value #MOST} when there may be more. */
    <T> List<T> next(WriteSet writes, long before, long now, BiFunction<byte[], byte[], T> decode) {
        byte[] mark = writes.get(Table.META, markKey);
        byte[] from = mark != null && Keys.number(mark) < before ? mark : new byte[0];
        List<Map.Entry<byte[], byte[]>> rows = writes.reads().due(table, from, before, now, MOST);
        if (rows.size() == MOST && writes.hasFormat(markedSinceFormat)) {
            writes.put(Table.META, markKey, rows.getFirst().getKey());
        } else if (mark != null) {
            writes.delete(Table.META, markKey);
        }
        return rows.stream()
                .map(row -> decode.apply(row.getKey(), row.getValue()))
                .toList();
    }
}
