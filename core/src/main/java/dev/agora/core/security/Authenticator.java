package dev.agora.core.security;

import dev.agora.core.model.AccountId;
import java.net.InetAddress;
import java.util.Optional;

/** Verifies passwords (Argon2id), a few at a time. May block: call it on a virtual thread. Safe for all threads. */
public interface Authenticator {
    /** Verifies a name and a password, which may be an app password; the name is the account's address or alias, without regard to case. */
    LoginOutcome verify(String name, String password);

    /** The same for a client at an address, whose failures may be held against it. */
    default LoginOutcome verify(String name, String password, InetAddress peer) {
        return verify(name, password);
    }

    /** Whether a credential that was accepted earlier is still the account's; to be asked once the session is open. */
    default boolean isCurrent(AccountId account, String credential) {
        return true;
    }

    /** The user behind a credential that was accepted earlier, on whatever node. */
    default LoginOutcome recognize(AccountId account, String credential) {
        return new LoginOutcome.Denied();
    }

    /** Logins by SCRAM; empty unless {@code security.scram} is on. */
    default Optional<ScramLogins> scram() {
        return Optional.empty();
    }

    /** The outcome of a login. */
    sealed interface LoginOutcome {
        /**
         * The password is right. {@code credential} identifies that password among all that the account has had, and
         * proves nothing.
         */
        record Accepted(AccountId account, String name, String credential) implements LoginOutcome {}

        /**
         * The account does not exist or the password is wrong; the two cases look alike. {@code isNoGuess} says that
         * the same pair was tried before, that it is an app password of a disabled account, or that the cluster has no accounts yet.
         */
        record Denied(boolean isNoGuess) implements LoginOutcome {
            /** A guess. */
            public Denied() {
                this(false);
            }
        }

        /** The password was not verified, because too many logins wait or the store cannot be read. */
        record Unavailable(String reason) implements LoginOutcome {}
    }
}
