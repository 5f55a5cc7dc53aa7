package dev.agora.core.security;

import dev.agora.core.security.Authenticator.LoginOutcome;
import java.net.InetAddress;
import java.util.Base64;
import java.util.Optional;

/**
 * Verifies logins by SCRAM-SHA-256, in which the password never reaches the server (RFC 5802, RFC 7677). Called by {@code wire.sasl}, which reads the messages. May block. Safe for
 * all threads.
 */
public interface ScramLogins {
    /** How the client is to hash its password. A name without an account gets an answer too, always the same one. */
    Salting salting(String name);

    /** Verifies a proof; {@code peer} is the address against which a failure may be held. */
    Verdict verify(Proof proof, Optional<InetAddress> peer);

    /**
     * The salt and iteration count of a password.
     *
     * @param salt in Base64
     * @param rounds of PBKDF2
     */
    record Salting(String salt, int rounds) {
        /** With the number of rounds that new passwords get. */
        static Salting of(byte[] salt) {
            return new Salting(Base64.getEncoder().encodeToString(salt), ScramVerifier.ROUNDS);
        }
    }

    /**
     * A client's proof, and the exchange that the proof covers.
     *
     * @param salting what it was told
     * @param authMessage the messages so far, as RFC 5802 §3 joins them
     * @param clientProof in well-formed Base64
     */
    record Proof(String name, Salting salting, String authMessage, String clientProof) {}

    /**
     * The outcome of a login, and the server's signature.
     *
     * @param serverSignature in Base64; empty text unless the login is accepted
     */
    record Verdict(LoginOutcome outcome, String serverSignature) {}
}
