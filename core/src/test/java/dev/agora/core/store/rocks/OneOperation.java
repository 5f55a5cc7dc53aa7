package dev.agora.core.store.rocks;

import dev.agora.core.model.OperationId;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.ResultCodec;
import java.time.Instant;
import java.util.List;

/** Gives a store its next entry, which has one operation. */
final class OneOperation {
    private OneOperation() {}

    static OperationResult apply(RocksStore store, OperationId id, Instant now, Command command) {
        byte[] entry = CommandCodec.encode(new Entry(now, List.of(new Operation(id, now, command))));
        AppliedEntry at = new AppliedEntry(1, store.lastApplied().index() + 1);
        return ResultCodec.decode(store.apply(at, entry)).getFirst().result();
    }
}
