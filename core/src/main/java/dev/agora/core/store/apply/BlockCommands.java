package dev.agora.core.store.apply;

import dev.agora.core.model.Reason;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.BlockChange;
import dev.agora.core.store.row.BlockCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.util.List;
import java.util.Map;

/** Changes of blocked addresses. Rows whose block ended or was lifted a week ago are removed, a few with each change. */
final class BlockCommands {
    private static final int LOOKED_AT = 16;
    private static final byte[] MARK = Keys.text("trimmed-blocks");

    private BlockCommands() {}

    static OperationResult apply(WriteSet writes, BlockChange change, long now) {
        trim(writes, now);
        byte[] key = Keys.text(change.range());
        byte[] row = writes.get(Table.BLOCKS, key);
        BlockChange present = row == null ? change : BlockCodec.decode(row);
        if (row != null && present.isAfter(change)) {
            throw new Refusal(
                    Reason.EXISTS,
                    "the block of " + change.range() + " was changed meanwhile: look at it with 'agora address list'");
        }
        writes.put(Table.BLOCKS, key, BlockCodec.encode(change));
        return new OperationResult.Done();
    }

    /** Looks at a few rows after those looked at before, around the table. */
    private static void trim(WriteSet writes, long now) {
        byte[] from = writes.find(Table.META, MARK).orElse(new byte[0]);
        List<Map.Entry<byte[], byte[]>> seen =
                writes.list(Table.BLOCKS, from, Keys.after(new byte[0]), LOOKED_AT, Map::entry);
        for (Map.Entry<byte[], byte[]> row : seen) {
            if (BlockCodec.decode(row.getValue()).until().toEpochMilli() < now - BlockChange.KEPT.toMillis()) {
                writes.delete(Table.BLOCKS, row.getKey());
            }
        }
        byte[] next = seen.size() < LOOKED_AT ? new byte[0] : seen.getLast().getKey();
        writes.put(Table.META, MARK, next);
    }
}
