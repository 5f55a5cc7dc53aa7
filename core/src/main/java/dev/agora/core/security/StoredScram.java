package dev.agora.core.security;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.model.DomainSpelling;
import dev.agora.core.model.Freshness;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.store.row.StoredAccount;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Verifies SCRAM logins against the verifiers in the replicated store. The client does the hashing, so nothing is
 * queued or remembered here. Safe for all threads.
 *
 * @param key one that all nodes share and that never changes: the salts of names without an account come from it
 */
public record StoredScram(PasswordLogins logins, Supplier<ClusterKey> key) implements ScramLogins {
    @Override
    public Salting salting(String name) {
        var _ = logins.freshness(); // Should this fail, the salt may be old, and verify says so.
        byte[] invented = ScramVerifier.hmac(key.get().derive("SCRAM salts", ClusterKey.BYTES), inOneSpelling(name));
        return verifier(logins.usable(name))
                .map(ScramVerifier::salting)
                .orElseGet(() -> Salting.of(Arrays.copyOf(invented, PasswordHash.SALT_BYTES)));
    }

    /** All spellings of an account's name have one salt. So must those of a name without an account, or the salts would tell which is which. */
    private static String inOneSpelling(String name) {
        String plain = PasswordLogins.plain(name);
        return DomainSpelling.other(plain)
                .filter(other -> other.compareTo(plain) < 0)
                .orElse(plain);
    }

    @Override
    public Verdict verify(Proof proof, Optional<InetAddress> peer) {
        Freshness freshness = logins.freshness();
        if (!logins.mayAccept(freshness, proof.name())) {
            return new Verdict(logins.unconfirmed(), "");
        }
        boolean isAwaited = logins.isAwaited(proof.name(), false);
        Optional<StoredAccount> account = logins.usable(proof.name());
        Optional<ScramVerifier> verifier = verifier(account);
        if (verifier.filter(known -> !known.salting().equals(proof.salting())).isPresent()) {
            return new Verdict(new LoginOutcome.Unavailable("the password was changed meanwhile: try again"), "");
        }
        return verifier.filter(known -> known.fits(proof.authMessage(), proof.clientProof()))
                .map(known ->
                        new Verdict(PasswordLogins.accepted(account.orElseThrow()), known.sign(proof.authMessage())))
                .orElseGet(() -> new Verdict(
                        freshness == Freshness.NEWEST ? logins.denied(isAwaited, false) : logins.unconfirmed(), ""));
    }

    private static Optional<ScramVerifier> verifier(Optional<StoredAccount> account) {
        return account.map(StoredAccount::passwordHash).flatMap(ScramVerifier::in);
    }
}
