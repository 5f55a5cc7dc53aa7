package dev.agora.core.security;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.write.OperationWriter;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies passwords against the replicated store. Verified passwords are remembered for a short while under a hash with a secret of this
 * process that covers the stored hash, so a changed password is never answered from memory on any node. May block. Safe for all threads.
 */
public final class PasswordLogins implements Authenticator {
    private static final Logger log = LoggerFactory.getLogger(PasswordLogins.class);
    private static final Duration REMEMBERED = Duration.ofMinutes(5);
    private static final int MAX_REFUSED = 10_000;
    /** Each takes some 200 bytes. */
    private static final long MAX_VERIFIED =
            Math.max(10_000, Runtime.getRuntime().maxMemory() / 20_000);

    private static final Duration REFUSED = Duration.ofDays(1);
    /** A client is better served by a late answer of a busy cluster than by one that has it try again. A node that knows itself cut off does not wait. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** For a hash. Mail programs and proxies wait a minute or more for an answer. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(45);

    private final Store store;
    private final OperationWriter writer;
    private final RandomSource random;
    private final Policy policy;
    private final BooleanSupplier isImportDue;
    private final LoginQueue queue = new LoginQueue(
            HashingGate.threads(
                    Runtime.getRuntime().availableProcessors(),
                    Runtime.getRuntime().maxMemory()),
            LONGEST_WAIT,
            Ticker.system());
    private final Repeats turnedAway = new Repeats(Duration.ofSeconds(10));
    private final LoginHistory history = new LoginHistory();
    private final byte[] secret;
    private final String decoy;
    private final CredentialDoubts doubts;
    /** Raised when revocations may have been missed: logins verified before are confirmed by the others again. */
    private final AtomicLong period = new AtomicLong();

    /** Counts revocations, so that a login which one of them overtakes is not remembered. */
    private final AtomicLong revocations = new AtomicLong();

    private final Cache<String, Verified> verified = Caches.builder()
            .maximumSize(MAX_VERIFIED)
            .expireAfterAccess(REMEMBERED)
            .build();

    /** Passwords that did not fit, so that a device with an old one costs nothing and counts as one guess. */
    private final Cache<String, Boolean> refused =
            Caches.builder().maximumSize(MAX_REFUSED).expireAfterAccess(REFUSED).build();

    /** Whose login was verified, and in which period. */
    private record Verified(AccountId account, long period) {}

    /**
     * The operator's settings for logins.
     *
     * @param acceptsWhenIsolated whether a password that fits what this replica knows is enough while the cluster is out of reach
     * @param keepsScram whether a new password gets a verifier for SCRAM too
     */
    public record Policy(BooleanSupplier acceptsWhenIsolated, boolean keepsScram) {
        /** The defaults. */
        public static final Policy STANDARD = new Policy(() -> false, false);
    }

    /**
     * Reads from {@code store}, catches up by {@code writer}; salts and the process's secret come from {@code random}.
     * While {@code isImportDue}, the node has set data aside and accounts may be missing.
     */
    public PasswordLogins(
            Store store, OperationWriter writer, RandomSource random, Policy policy, BooleanSupplier isImportDue) {
        this.isImportDue = isImportDue;
        this.store = store;
        this.writer = writer;
        this.random = random;
        this.policy = policy;
        this.doubts = new CredentialDoubts(writer);
        this.secret = random.bytes(32);
        this.decoy = PasswordHash.fittingNothing(random);
    }

    @Override
    public LoginOutcome verify(String name, String password) {
        return verify(name, password, InetAddress.getLoopbackAddress());
    }

    @Override
    public LoginOutcome verify(String name, String password, InetAddress peer) {
        if (name.length() > NewAddress.MAX_OCTETS || password.length() > ReplicatedAccounts.MAX_PASSWORD_BYTES) {
            return new LoginOutcome.Denied();
        }
        long revocationsBefore = revocations.get();
        Optional<Candidate> known = candidate(name, password);
        AddressRange client = AddressRange.ofClient(peer);
        // An answer from memory would tell a guesser the right password, at no cost, while wrong ones are not counted.
        boolean mayGuess = history.mayGuess(client, name);
        Optional<Long> remembered = known.filter(found -> found.isAppPassword || !mayGuess)
                .flatMap(found -> remembered(name, password, found.hash));
        if (known.isPresent() && remembered.filter(then -> then == period.get()).isPresent()) {
            // No word from the leader is needed: should the account have changed, this replica ends the session when it
            // hears of it.
            if (!known.get().isAppPassword) {
                history.recognized(client, name);
            }
            return known.get().login;
        }
        Attempt attempt = new Attempt(name, password, client, mayGuess, revocationsBefore);
        return remembered.isPresent()
                ? confirm(attempt, known.map(Candidate::login))
                : history.whileUndecided(client, name, () -> confirm(attempt, Optional.empty()));
    }

    /** A login, and what held when it came. */
    private record Attempt(String name, String password, AddressRange client, boolean mayGuess, long revocations) {
        @Override
        public String toString() {
            return name + " from " + client;
        }
    }

    /** Asks the other nodes first. A login that is {@code remembered} from an earlier period holds while they are out of reach. */
    private LoginOutcome confirm(Attempt attempt, Optional<LoginOutcome.Accepted> remembered) {
        long now = period.get();
        Freshness freshness = remembered.isPresent() ? writer.freshness() : freshness();
        if (freshness == Freshness.UNCONFIRMED && remembered.isPresent() && revocations.get() == attempt.revocations) {
            return remembered.get();
        }
        if (!mayAccept(freshness, attempt.name)) {
            history.unanswered(attempt.client);
            return unconfirmed();
        }
        return compare(attempt, freshness, (login, account) -> {
            verified.put(login, new Verified(account, now));
            if (revocations.get() != attempt.revocations) {
                verified.invalidate(login);
            }
        });
    }

    /** Compares a password with the hash that this replica has; {@code remember} gets the cache's key for one that fits. */
    private LoginOutcome compare(Attempt attempt, Freshness freshness, BiConsumer<String, AccountId> remember) {
        String name = attempt.name;
        String password = attempt.password;
        AddressRange client = attempt.client;
        boolean isNewest = freshness == Freshness.NEWEST;
        boolean isAwaited = isAwaited(name, AppSecret.hasForm(password));
        Optional<Candidate> usable = candidate(name, password);
        // Without an account the same work is done, so that the time does not tell.
        String hash = usable.map(Candidate::hash).orElse(decoy);
        String login = cacheKey(name, password, hash);
        if (refused.getIfPresent(login) != null || (usable.isEmpty() && isRestingDevice(name, password))) {
            return isNewest ? denied(isAwaited, true) : unconfirmed();
        }

        boolean isKnown = usable.filter(Candidate::isAppPassword).isPresent()
                || (!attempt.mayGuess && verified.getIfPresent(login) != null);
        Optional<Boolean> fits = isKnown ? Optional.of(true) : fitsInTurn(name, password, client, hash);
        if (fits.isEmpty()) {
            return turnAway(client);
        }
        if (usable.isEmpty() || !fits.get()) {
            boolean isRepeat = refused.asMap().putIfAbsent(login, true) != null; // Of a connection beside this one.
            history.denied(client, name);
            return isNewest ? denied(isAwaited, isRepeat) : unconfirmed();
        }
        if (!isKnown
                && !isCurrent(usable.get().login.account(), usable.get().login.credential())) {
            return new LoginOutcome.Unavailable("the account was changed while this login waited: try again");
        }
        remember.accept(login, usable.get().login.account());
        if (!usable.get().isAppPassword) { // Whoever finds a phone must not be trusted to know the main password.
            history.accepted(client, name);
        }
        return usable.get().login;
    }

    private Optional<Boolean> fitsInTurn(String name, String password, AddressRange client, String hash) {
        String login = cacheKey(name, password, hash);
        return queue.fits(
                client,
                login,
                () -> history.standing(client, name),
                () -> verified.getIfPresent(login) != null
                        || (refused.getIfPresent(login) == null && PasswordHash.fits(password, hash)));
    }

    private LoginOutcome turnAway(AddressRange client) {
        history.unanswered(client);
        long times = queue.isStopped() ? 0 : turnedAway.next();
        if (times > 0) {
            log.warn(
                    "{} logins were told to try again, the last one from {}: too many wait for their password to be hashed, or wrong passwords come from there; app passwords need no hash",
                    times,
                    client);
        }
        return new LoginOutcome.Unavailable("too many logins are being verified: try again later");
    }

    /** The devices of a disabled account go on with their app passwords. Those are no guesses, and must not have their office blocked. */
    private boolean isRestingDevice(String name, String password) {
        return AppSecret.hasForm(password)
                && store.read(reads -> named(reads, name)
                                .flatMap(account -> AppSecret.credential(reads, account.id(), password)))
                        .isPresent();
    }

    /**
     * Whether a restore or an import may still bring the account, or its app passwords, which come after it. To be asked before the account is read: it may
     * come while a password is hashed.
     */
    boolean isAwaited(String name, boolean mayBeAppPassword) {
        return store.read(reads -> (isImportDue.getAsBoolean() || reads.isRestoring())
                && (mayBeAppPassword || named(reads, name).isEmpty()));
    }

    /** Devices go on logging in while their accounts are awaited. That must cost them neither their password nor their address. */
    LoginOutcome denied(boolean isAwaited, boolean isRepeat) {
        return isAwaited
                ? new LoginOutcome.Unavailable(
                        "accounts are being restored, and this one may not be back yet: try again later")
                : new LoginOutcome.Denied(isRepeat || !store.read(MailReads::hasAccounts));
    }

    /** Waits, as long as a login may, until this node shows what the cluster had acknowledged. */
    Freshness freshness() {
        return writer.freshness(PATIENCE);
    }

    /** Whether a password that fits what this replica knows is enough. */
    boolean mayAccept(Freshness freshness, String name) {
        return freshness == Freshness.NEWEST
                || (freshness == Freshness.UNCONFIRMED
                        && policy.acceptsWhenIsolated.getAsBoolean()
                        && usable(name)
                                .filter(account -> doubts.concern(account.id()))
                                .isEmpty());
    }

    Optional<StoredAccount> usable(String name) {
        return store.read(reads -> named(reads, name)).filter(account -> !account.isDisabled());
    }

    /** A name without the differences in its letters that a login passes over, so that they cost no further hash. */
    static String plain(String name) {
        return LinearText.undotted(LinearText.composed(LinearText.lower(name)));
    }

    /** A user logs in by each spelling that gets her mail: keyboards and mail programs choose it for her. */
    private static Optional<StoredAccount> named(MailReads reads, String name) {
        return reads.recipient(LinearText.lower(name));
    }

    /**
     * A login that succeeds if the password matches the hash. An app password fits already, and its credential stands
     * for the hash.
     */
    private record Candidate(LoginOutcome.Accepted login, String hash, boolean isAppPassword) {}

    private Optional<Candidate> candidate(String name, String password) {
        return store.read(reads -> named(reads, name)
                .filter(account -> !account.isDisabled())
                .map(account -> AppSecret.credential(reads, account.id(), password)
                        .map(credential -> new Candidate(accepted(account, credential), credential, true))
                        .orElseGet(() -> new Candidate(accepted(account), account.passwordHash(), false))));
    }

    private Optional<Long> remembered(String name, String password, String hash) {
        return Optional.ofNullable(verified.getIfPresent(cacheKey(name, password, hash)))
                .map(Verified::period);
    }

    static LoginOutcome.Accepted accepted(StoredAccount account) {
        return accepted(account, credential(account.passwordHash()));
    }

    private static LoginOutcome.Accepted accepted(StoredAccount account, String credential) {
        return new LoginOutcome.Accepted(account.id(), account.address(), credential);
    }

    /** The account may be new, or its password changed, where this node cannot see it. */
    LoginOutcome unconfirmed() {
        return new LoginOutcome.Unavailable(
                writer.isolation().orElse("the other nodes did not confirm in time which password holds: try again"));
    }

    @Override
    public boolean isCurrent(AccountId account, String credential) {
        return holder(account, credential).isPresent();
    }

    /** The account, while the credential is its own and it may log in. Disabling changes the credential of the main password. */
    private Optional<StoredAccount> holder(AccountId account, String credential) {
        return store.read(reads -> reads.account(account)
                .filter(found -> AppSecret.isCredential(credential)
                        ? !found.isDisabled() && AppSecret.holds(reads, account, credential)
                        : credential(found.passwordHash()).equals(credential)));
    }

    @Override
    public LoginOutcome recognize(AccountId account, String credential) {
        if ((doubts.concern(account) || !isCurrent(account, credential)) && doubts.settle() != Freshness.NEWEST) {
            return unconfirmed();
        }
        return holder(account, credential)
                .<LoginOutcome>map(found -> accepted(found, credential))
                .orElseGet(LoginOutcome.Denied::new);
    }

    /** The account as if it had logged in, as far as this node knows; for an administrator who gives it a token. */
    public LoginOutcome vouch(String address) {
        return usable(address).<LoginOutcome>map(PasswordLogins::accepted).orElseGet(LoginOutcome.Denied::new);
    }

    /** Waits until this node shows what the cluster had acknowledged; false when it cannot learn that, and what it shows may be old. */
    public boolean catchUp() {
        return writer.catchUp();
    }

    /** Tells the logins that wait for a hash, and all further ones, to try again: the node stops. */
    public void stop() {
        queue.stop();
    }

    /** Revocations may have been missed: from now on a verified login is accepted without the other nodes only while they are out of reach. */
    public void doubtVerified() {
        period.incrementAndGet();
    }

    /** Forgets the verified logins of an account, after its revocation. Those of others stay: each would cost a hash. */
    public void forgetVerified(AccountId account) {
        revocations.incrementAndGet();
        verified.asMap().values().removeIf(login -> login.account.equals(account));
    }

    /** Forgets all verified logins, when nobody knows whose were revoked. */
    public void forgetVerified() {
        revocations.incrementAndGet();
        verified.invalidateAll();
    }

    /** The accounts whose tokens and new logins need word from the other nodes, whatever the policy. */
    public CredentialDoubts doubts() {
        return doubts;
    }

    /** What is stored of a new password; empty when too many are being hashed. */
    Optional<String> hash(String password) {
        return queue.hash(() -> hashes(password));
    }

    private String hashes(String password) {
        String hash = PasswordHash.of(password, random.bytes(PasswordHash.SALT_BYTES));
        return policy.keepsScram
                ? hash + " "
                        + ScramVerifier.of(password, ScramLogins.Salting.of(random.bytes(PasswordHash.SALT_BYTES)))
                                .text()
                : hash;
    }

    /** Names a stored hash, alike on all nodes, without telling it: it has a salt of 128 random bits. */
    private static String credential(String hash) {
        return AppSecret.sha256("credential " + hash);
    }

    private String cacheKey(String name, String password, String hash) {
        MessageDigest digest = Sha256.begin();
        digest.update(secret);
        for (String part : List.of(plain(name), hash, password)) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            digest.update((byte) (bytes.length >>> 8));
            digest.update((byte) bytes.length);
            digest.update(bytes);
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
