package dev.agora.core.security;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.runtime.Caches;
import java.time.Duration;

/** Remembers who has logged in from where, and where logins fail. That decides a client's place at the {@link HashingGate}. Safe for all threads. */
final class LoginHistory {
    private static final int MOST_REMEMBERED = 100_000;

    /** So many wrong passwords end a user's precedence. Else any user could keep the gate busy with guesses at their own password. */
    private static final int MOST_MISTAKES = 3;

    /** Where a login failed or could not be confirmed within the last hour, and none succeeded since; false where it only found the queue full. */
    private final Cache<AddressRange, Boolean> failed = Caches.builder()
            .maximumSize(MOST_REMEMBERED)
            .expireAfterWrite(Duration.ofHours(1))
            .build();

    /** Who logged in from where, and how many wrong passwords came since the right one was last verified. */
    private final Cache<ClientLogin, Integer> familiar =
            Caches.builder().maximumSize(MOST_REMEMBERED).build();

    /** Whether the client may be guessing at this user's password. */
    boolean mayGuess(AddressRange client, String name) {
        return failed.getIfPresent(client) != null && familiar.getIfPresent(ClientLogin.of(client, name)) == null;
    }

    HashingGate.Standing standing(AddressRange client, String name) {
        if (familiar.getIfPresent(ClientLogin.of(client, name)) != null) {
            return HashingGate.Standing.FAMILIAR;
        }
        return failed.asMap().getOrDefault(client, false) ? HashingGate.Standing.FAILED : HashingGate.Standing.NEW;
    }

    void accepted(AddressRange client, String name) {
        familiar.put(ClientLogin.of(client, name), 0);
        failed.invalidate(client);
    }

    /** The password was known from memory. That costs nothing, so it makes up for no failure. */
    void recognized(AddressRange client, String name) {
        familiar.asMap().putIfAbsent(ClientLogin.of(client, name), 0);
    }

    void denied(AddressRange client, String name) {
        failed.put(client, true);
        familiar.asMap()
                .computeIfPresent(
                        ClientLogin.of(client, name),
                        (_, before) -> before + 1 < MOST_MISTAKES ? Integer.valueOf(before + 1) : null);
    }

    void unconfirmed(AddressRange client) {
        failed.put(client, true);
    }

    /** The queue was full. That must not let the client guess at the passwords that are remembered. */
    void turnedAway(AddressRange client) {
        failed.asMap().putIfAbsent(client, false);
    }
}
