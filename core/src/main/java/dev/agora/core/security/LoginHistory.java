package dev.agora.core.security;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.runtime.Caches;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Remembers who has logged in from where, and where logins fail. That decides a client's place at the {@link HashingGate}. Safe for all threads. */
final class LoginHistory {
    private static final int MOST_REMEMBERED = 100_000;

    /** So many wrong passwords end a user's precedence. Else any user could keep the gate busy with guesses at their own password. */
    private static final int MOST_MISTAKES = 3;

    /** So many logins of one address may wait before it is taken for a guesser. Its users are then not answered from memory, but nobody is blocked. */
    private static final int MOST_UNDECIDED = 32;

    /** Where a login failed within the last hour, and none succeeded since; false where it was only told to try again. */
    private final Cache<AddressRange, Boolean> failed = Caches.builder()
            .maximumSize(MOST_REMEMBERED)
            .expireAfterWrite(Duration.ofHours(1))
            .build();

    /** Who logged in from where, and how many wrong passwords came since the right one was last verified. */
    private final Cache<ClientLogin, Integer> familiar =
            Caches.builder().maximumSize(MOST_REMEMBERED).build();

    /** Logins that memory had no answer for and that have none yet, by address and by {@link ClientLogin}. */
    private final Map<Object, Integer> undecided = new ConcurrentHashMap<>();

    /** Whether the client may be guessing at this user's password. Guesses that come at once count before the first of them has failed. */
    boolean mayGuess(AddressRange client, String name) {
        ClientLogin login = ClientLogin.of(client, name);
        return familiar.getIfPresent(login) != null
                ? undecided.getOrDefault(login, 0) >= MOST_MISTAKES
                : failed.getIfPresent(client) != null || undecided.getOrDefault(client, 0) >= MOST_UNDECIDED;
    }

    /** Counts a login while {@code decision} runs. */
    <T> T whileUndecided(AddressRange client, String name, Supplier<T> decision) {
        List<Object> keys = List.of(client, ClientLogin.of(client, name));
        keys.forEach(key -> undecided.merge(key, 1, Integer::sum));
        try {
            return decision.get();
        } finally {
            keys.forEach(key ->
                    undecided.computeIfPresent(key, (_, count) -> count == 1 ? null : Integer.valueOf(count - 1)));
        }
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

    /** The queue was full, or the cluster confirmed nothing. That is no failure, but it must not let the client guess at the passwords that are remembered. */
    void unanswered(AddressRange client) {
        failed.asMap().putIfAbsent(client, false);
    }
}
