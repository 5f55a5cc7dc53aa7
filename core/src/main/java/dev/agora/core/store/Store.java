package dev.agora.core.store;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.notify.AppliedPositions;
import java.time.Duration;
import java.util.function.Function;

/** The state that this node serves: its own replica, or on a front end that of another node. Safe for all threads. */
public interface Store extends AppliedPositions {
    /** Runs {@code read} on a snapshot, which ends with it: what it returns must not hold on to the reader. It may be run again from its begin, so its result is all it does. May block. @throws StoreClosedException when this node stops */
    <T> T read(Function<MailReads, T> read);

    @Override
    default Position applied(AccountId account) {
        return read(reads -> reads.position(account));
    }

    /** Index of the last entry applied here. */
    long appliedIndex();

    /** Waits until an entry is applied here; returns whether it was within {@code timeout}. */
    boolean awaitApplied(long index, Duration timeout);
}
