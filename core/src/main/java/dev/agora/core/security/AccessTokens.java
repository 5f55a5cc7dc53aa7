package dev.agora.core.security;

import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.Authenticator.LoginOutcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * Issues and verifies bearer tokens (RFC 6750). A token is sealed with the cluster key and stored nowhere, so every
 * node can verify it. It ends when it expires, or with the password or app password from which it was made. It is refused while its
 * account is disabled, and is good again afterwards. Safe for all threads.
 */
public record AccessTokens(SecretSealer sealer, Authenticator accounts, WallClock clock) {
    /** The purpose for which a token is valid. */
    public enum Use {
        /** In the Authorization field of a request of JMAP. */
        PROGRAM,
        /** In the Authorization field of a request to the administration. It gives what the account's role allows at that moment. */
        ADMINISTRATION,
        /** In the cookie of the administration's pages. */
        SESSION,
        /** In the link by which the command line signs an administrator in, once. */
        SIGN_IN,
        /** In the URL of an event source, which proxies write into their logs. It tells of changes, and gives no mail. */
        LINK,
        /** In the URL of a WebSocket, which takes all requests of JMAP. */
        SOCKET;

        private String purpose() {
            return "access token, " + LinearText.lower(name());
        }
    }

    /** A token for a user who was accepted. */
    public String issue(AccountId account, String credential, Use use, Duration validity) {
        byte[] name = credential.getBytes(StandardCharsets.UTF_8);
        byte[] token = ByteBuffer.allocate(2 * Long.BYTES + name.length)
                .putLong(account.value())
                .putLong(clock.instant().plus(validity).getEpochSecond())
                .put(name)
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(sealer.seal(token, use.purpose()));
    }

    /** Whose token it is; denied when it is none for this use, is too old, or the password was changed. May block. */
    public LoginOutcome verify(String token, Use use) {
        return contents(token, use)
                .map(contents -> accounts.recognize(contents.account, contents.credential))
                .orElseGet(LoginOutcome.Denied::new);
    }

    /** For which account a token was issued, even if that account refuses it now. Empty when it is none for this use, or is too old. */
    public Optional<AccountId> owner(String token, Use use) {
        return contents(token, use).map(Contents::account);
    }

    /** For how long a token for this use is still good; zero when it is none, or is too old. */
    public Duration validity(String token, Use use) {
        return contents(token, use)
                .map(contents -> Duration.between(clock.instant(), contents.end))
                .orElse(Duration.ZERO);
    }

    private Optional<Contents> contents(String token, Use use) {
        return open(token, use)
                .map(ByteBuffer::wrap)
                .map(bytes -> new Contents(
                        new AccountId(bytes.getLong()),
                        Instant.ofEpochSecond(bytes.getLong()),
                        StandardCharsets.UTF_8.decode(bytes).toString()))
                .filter(contents -> clock.instant().isBefore(contents.end));
    }

    private Optional<byte[]> open(String token, Use use) {
        try {
            return sealer.open(Base64.getUrlDecoder().decode(token), use.purpose());
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private record Contents(AccountId account, Instant end, String credential) {}
}
