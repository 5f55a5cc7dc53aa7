package dev.agora.core.store.write;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.command.Applied;
import java.time.Duration;
import java.util.Objects;

/** Remembers for a minute the accounts whose operations were far more work than they looked, so that an entry takes fewer of them. Confined to the batcher's lane. See ADR 117. */
final class HeavyAccounts {
    private static final Duration MEMORY = Duration.ofMinutes(1);

    /** An operation of many bytes, such as an import's, is expected to do the work of a message for each so many. */
    private static final int BYTES_OF_A_MESSAGE = 256;

    private final Cache<AccountId, Integer> efforts;

    HeavyAccounts(Ticker ticker) {
        efforts =
                Caches.builder().ticker(ticker::nanos).expireAfterWrite(MEMORY).build();
    }

    /** Notes the {@link Applied#work()} of an operation of that {@link Effort} and size. */
    void applied(AccountId account, int effort, int bytes, int work) {
        int found = Math.min(work, Effort.OF_A_STEP);
        if (work > 2 * effort + bytes / BYTES_OF_A_MESSAGE && found >= effort(account)) {
            efforts.put(account, found);
        }
    }

    /** The least effort of the account's operations; 0 for most accounts. */
    int effort(AccountId account) {
        return Objects.requireNonNullElse(efforts.getIfPresent(account), 0);
    }
}
