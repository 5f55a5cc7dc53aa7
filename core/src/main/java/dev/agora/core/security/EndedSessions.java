package dev.agora.core.security;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.write.OperationWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers on all nodes which sessions of the web interface were signed out, so that a copy of their cookie opens nothing. A row holds the hash of the
 * token and the time when the token expires anyway. Both methods take a token that {@link AccessTokens} has opened. May block. Safe for all threads.
 */
public record EndedSessions(Store store, OperationWriter writer, WallClock clock) {
    /** How long a session lasts when nobody signs out. */
    public static final Duration VALIDITY = Duration.ofHours(12);

    static final int MOST_OF_AN_ACCOUNT = 100;

    /** Each sign-out adds one row and removes up to this many expired ones. */
    private static final int MOST_FORGOTTEN = 4;

    /** Whether this session was signed out, as far as this node has applied the log. */
    public boolean contains(AccountId account, String token) {
        return store.read(reads -> reads.setting(key(account, token))).isPresent();
    }

    /** Ends a session. Returns the reason when that failed: no leader, or the account has signed out too many within {@link #VALIDITY}. */
    public Optional<String> add(AccountId account, String token) {
        if (contains(account, token)) {
            return Optional.empty();
        }
        long now = clock.instant().getEpochSecond();
        Map<String, byte[]> ended = store.read(reads -> reads.settings(prefix(account)));
        List<String> expired = ended.entrySet().stream()
                .filter(row -> ByteBuffer.wrap(row.getValue()).getLong() < now)
                .map(Map.Entry::getKey)
                .toList();
        if (ended.size() - expired.size() >= MOST_OF_AN_ACCOUNT) {
            return Optional.of("this account has signed out " + MOST_OF_AN_ACCOUNT + " times within "
                    + VALIDITY.toHours() + " hours");
        }
        byte[] expiry = ByteBuffer.allocate(Long.BYTES)
                .putLong(now + VALIDITY.toSeconds())
                .array();
        Optional<String> failure = put(key(account, token), expiry);
        if (failure.isEmpty()) {
            // A row that stays is tried again at the next sign-out.
            expired.stream().limit(MOST_FORGOTTEN).forEach(old -> put(old, new byte[0]));
        }
        return failure;
    }

    private Optional<String> put(String key, byte[] value) {
        return switch (writer.write(new Command.PutSetting(key, value))) {
            case CommitOutcome.Committed<?> _ -> Optional.empty();
            case CommitOutcome.NotLeader<?> _ -> Optional.of("no leader takes changes at the moment");
            case CommitOutcome.Rejected<?>(String reason) -> Optional.of(reason);
            case CommitOutcome.Unknown<?>(String reason) -> Optional.of(reason);
        };
    }

    /** Hashes the token's bytes, because Base64 has several spellings of them. */
    private static String key(AccountId account, String token) {
        return prefix(account)
                + HexFormat.of().formatHex(Sha256.of(Base64.getUrlDecoder().decode(token)));
    }

    private static String prefix(AccountId account) {
        return "EndedSession/" + account.value() + "/";
    }
}
