package dev.agora.core.store.rocks;

import dev.agora.core.model.Sha256;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads and writes the rows that say which entries a store has applied. Pure. */
final class HistoryRows {
    private HistoryRows() {}

    static AppliedEntry lastApplied(StateReader state) {
        return state.find(Table.META, Keys.APPLIED)
                .map(ByteBuffer::wrap)
                .map(bytes -> new AppliedEntry(bytes.getLong(), bytes.getLong()))
                .orElse(new AppliedEntry(0, 0));
    }

    static History read(StateReader state) {
        List<History.Run> runs = state.list(Table.RUNS, new byte[0], (key, row) -> {
            ByteBuffer value = ByteBuffer.wrap(Arrays.copyOf(row, 3 * Long.BYTES)); // An absent digest reads as none.
            return new History.Run(Keys.number(key), value.getLong(), value.getLong(), value.getLong());
        });
        return new History(runs, lastApplied(state).index());
    }

    /** Adds an entry's place in the log to what it writes, and returns the history with it. {@code entry} is empty for one of Raft's own. */
    static History write(WriteSet writes, History before, AppliedEntry at, byte[] entry) {
        writes.writes(Table.META).put(Keys.APPLIED, Optional.of(Keys.numbers(at.term(), at.index())));
        MailReads reads = new MailReads(writes);
        History after = before.with(at.index(), reads.epoch(), at.term(), () -> digest(reads, entry));
        History.Run run = after.runs().getLast();
        if (before.runs().isEmpty() || !run.equals(before.runs().getLast())) {
            byte[] row = run.digest() == History.NO_DIGEST
                    ? Keys.numbers(run.epoch(), run.term())
                    : Keys.numbers(run.epoch(), run.term(), run.digest());
            writes.writes(Table.RUNS).put(Keys.number(run.firstIndex()), Optional.of(row));
        }
        return after;
    }

    /** No two entries have the same bytes, for their operations have random ids. */
    private static long digest(MailReads reads, byte[] entry) {
        return entry.length == 0 || reads.logFormat() < LogFormats.RUN_DIGESTS
                ? History.NO_DIGEST
                : ByteBuffer.wrap(Sha256.of(entry)).getLong();
    }
}
