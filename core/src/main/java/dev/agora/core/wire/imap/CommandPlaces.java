package dev.agora.core.wire.imap;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.agora.core.model.AccountId;
import java.util.concurrent.Semaphore;

/**
 * Limits how many commands of one account run at once, so that a user with many connections cannot hold up the others.
 * Further commands wait. Safe for all threads.
 */
final class CommandPlaces {
    /** As many as an account's requests of JMAP. */
    static final int AT_ONCE = 16;

    private final Cache<AccountId, Semaphore> accounts =
            Caffeine.newBuilder().weakValues().build();

    /** The places of an account, for as long as one of its connections holds them. */
    Semaphore of(AccountId account) {
        return accounts.get(account, _ -> new Semaphore(AT_ONCE));
    }
}
