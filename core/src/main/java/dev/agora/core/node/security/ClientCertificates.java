package dev.agora.core.node.security;

import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.certificate.CertificateRank;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificate;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.certificate.WatchedFiles;
import dev.agora.core.config.EditedFile;
import dev.agora.core.config.TlsFiles;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.CertificateChanged;
import dev.agora.core.event.ClusterEvent.SettingsChanged;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.SoleTask;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wire.net.PemTlsContext;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates that this node's client listeners show: those of the operator's files and the stored ones, as {@link CertificateRank} orders them; without either a
 * self-signed one, which is renewed before it ends. Files are looked at every five seconds; the stored ones are read again when the log or the bus tells of them. New handshakes
 * get the new chain, open connections go on. Its lane owns what is looked at; {@link #shown} is for all threads.
 */
public final class ClientCertificates implements BusListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClientCertificates.class);
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final StoredCertificates stored;
    private final TlsFiles paths;
    private final WatchedFiles files;
    private final FileUse use;
    private final boolean isOperatorsFiles;
    private final FileSharing sharing;
    private final WallClock clock;
    private final RandomSource random;
    private final Consumer<ClusterEvent> publish;
    private final PemTlsContext context;
    private final SelfSignedRenewal renewal = new SelfSignedRenewal();
    private final Lane lane = new Lane("certificates");
    private final SoleTask lookingAtStored = new SoleTask(lane, this::lookAtStored);

    /** What the files held last. Published to those who add a certificate. */
    private volatile List<KeyedChain> filed = List.of();

    /** Those that were stored at the last look, also expired ones. Published to those who ask what is wrong. */
    private volatile List<KeyedChain> known = List.of();

    /** Why stored ones cannot be used here. Published as they are. */
    private volatile List<String> unreadable = List.of();

    /** Published to those who list. */
    private volatile List<Shown> shown = List.of();

    /** Why the files could not be used at the last look. Published to those who ask what is wrong. */
    private volatile Optional<String> fileProblem = Optional.empty();

    /** What was said last of a failure, so that it is said once; confined to the lane, or to the start before it. */
    private String lastProblem = "";

    /** Whether the last read of the stored ones ended in an exception; confined likewise. */
    private boolean hasReadFailed;
    /** Whether a change was told, and the store may not show it yet. A front end has no log that would bring it. */
    private boolean mayBeBehind;

    private ClientCertificates(Parts parts, TlsFiles files, FileUse use) {
        this.stored = parts.stored;
        this.clock = parts.clock;
        this.random = parts.random;
        this.publish = parts.publish;
        this.context = new PemTlsContext(parts.proofs);
        this.paths = files;
        this.files = new WatchedFiles(files.certificate(), files.key());
        this.use = use;
        this.isOperatorsFiles = use != FileUse.SELF_SIGNED;
        this.sharing = new FileSharing(stored, this::announce);
    }

    /**
     * The dependencies of {@link ClientCertificates}.
     *
     * @param publish tells the other nodes
     * @param proofs finds the certificate that proves to an ACME server that a host is ours
     */
    record Parts(
            StoredCertificates stored,
            WallClock clock,
            RandomSource random,
            Consumer<ClusterEvent> publish,
            Function<String, Optional<KeyedChain>> proofs) {}

    /**
     * Loads the certificates and begins to watch.
     *
     * @throws IOException when the files cannot be used; the message says what to mend
     */
    static ClientCertificates start(Parts parts, TlsFiles files, FileUse use) throws IOException {
        ClientCertificates certificates = new ClientCertificates(parts, files, use);
        try {
            certificates.lookAtFiles();
        } catch (IOException | IllegalArgumentException unusable) {
            certificates.close();
            throw new IOException(refusal(files, unusable), unusable);
        }
        certificates.renewOwn();
        try {
            certificates.lookAtStored(); // Shows the files where nothing is stored.
        } catch (UnavailableException unreadable) {
            certificates.arrange(); // The node must start: only then is a damaged store replaced.
        }
        if (certificates.shown.isEmpty()) {
            certificates.close();
            throw new IOException("no certificate can be shown: " + certificates.lastProblem);
        }
        var _ = certificates.lane.every(LOOK, certificates::look);
        return certificates;
    }

    /** Reads the files as a start does, and keeps nothing. @throws IOException when they cannot be used; the message says what to mend */
    public static void require(TlsFiles files) throws IOException {
        try {
            var _ = new WatchedFiles(files.certificate(), files.key()).changed(PemTlsContext::requireUsable);
        } catch (IOException | IllegalArgumentException unusable) {
            throw new IOException(refusal(files, unusable), unusable);
        }
    }

    /** Advises new files only when the node's own are damaged or gone: another error may pass, and clients remember the certificate. */
    private static String refusal(TlsFiles files, Exception cause) {
        boolean isLost = cause instanceof IllegalArgumentException
                || cause instanceof NoSuchFileException
                || cause instanceof EditedFile.NotUtf8Exception;
        return "the certificate in " + files.certificate() + " with the key in " + files.key() + " cannot be used: "
                + Causes.words(cause)
                + (isLost && files.certificate().endsWith(ClientTls.CERTIFICATE)
                        ? "; or remove both and restart: the node makes new ones"
                        : "");
    }

    /** What listeners take their certificate from. */
    PemTlsContext context() {
        return context;
    }

    /** What is shown now: first the one for clients that name no host, or one that none is for. */
    List<Shown> shown() {
        return shown;
    }

    /** When the first of the certificates ends that clients may need. */
    Optional<Instant> firstEnd() {
        List<KeyedChain> needed = needed();
        return (needed.isEmpty() ? chains() : needed)
                .stream().map(KeyedChain::ends).min(Instant::compareTo);
    }

    /** Those that the operator has to keep valid. A stored one that has expired is among them until another one is shown for each of its names. */
    private List<KeyedChain> needed() {
        if (!isOperatorsFiles) {
            return known;
        }
        List<KeyedChain> inUse = chains();
        Predicate<String> isServed = name -> inUse.stream().anyMatch(chain -> chain.isFor(name));
        return Stream.concat(
                        inUse.stream(),
                        known.stream().filter(chain -> !chain.names().stream().allMatch(isServed)))
                .toList();
    }

    /** What an operator should mend before clients complain. */
    List<String> warnings() {
        return Stream.of(fileProblem().stream(), unreadable.stream(), expiries().stream())
                .flatMap(some -> some)
                .toList();
    }

    /** Why the operator's files, which were replaced, are not shown; empty when they are. */
    Optional<String> fileProblem() {
        return fileProblem.filter(_ -> isOperatorsFiles);
    }

    private List<String> expiries() {
        Instant now = clock.instant();
        return needed().stream()
                .filter(chain -> chain.endsSoon(now))
                .map(chain -> "the certificate for " + String.join(", ", chain.names())
                        + (now.isBefore(chain.ends()) ? " expires at " : " expired at ") + chain.ends()
                        + ": bring a new one"
                        + (isOperatorsFiles && filed.contains(chain)
                                ? ""
                                : ", or remove it with 'agora certificate remove' when nobody needs it"))
                .toList();
    }

    /** Whether this node shows a certificate once it is stored; its own files may be better. */
    boolean wouldShow(KeyedChain chain) {
        return switch (use) {
            case SELF_SIGNED -> true;
            case SHARED ->
                CertificateRank.beside(filed.getFirst(), List.of(chain), clock.instant()).stream()
                        .anyMatch(one -> one.fingerprint().equals(chain.fingerprint()));
            case ALONE -> false;
        };
    }

    /** Stores a certificate and tells all nodes. Blocks. @throws IOException when it is not known to be stored */
    void add(KeyedChain chain) throws IOException {
        PemTlsContext.requireUsable(chain); // Once stored, it would keep all nodes from starting.
        stored.put(chain);
        announce(chain);
    }

    /** The same if the stored ones are in that state. */
    void add(KeyedChain chain, String ifInState) throws IOException {
        PemTlsContext.requireUsable(chain);
        stored.put(chain, ifInState);
        announce(chain);
    }

    /** Tells all nodes of a certificate that was just stored. */
    void announce(KeyedChain chain) {
        publish.accept(new CertificateChanged(chain.names(), chain.fingerprint()));
        logged();
    }

    /** Removes a stored certificate from all nodes. Blocks. @throws IOException when it is not known to be removed */
    void remove(StoredCertificate certificate) throws IOException {
        stored.remove(certificate);
        announceRemoval();
    }

    /** The same if the stored ones are in that state. */
    void remove(StoredCertificate certificate, String ifInState) throws IOException {
        stored.remove(certificate, ifInState);
        announceRemoval();
    }

    private void announceRemoval() {
        publish.accept(new SettingsChanged(List.of(StoredCertificates.OBJECT)));
        logged();
    }

    /** The log brought another value of a setting. A node that joined after a change of the cluster key opens older certificates only with the former keys. */
    void logged(String setting) {
        if (setting.startsWith(StoredCertificates.OBJECT) || setting.equals(StoreSecret.FORMER)) {
            logged();
        }
    }

    /** The certificates in use. */
    List<KeyedChain> chains() {
        return shown.stream().map(Shown::chain).toList();
    }

    /** The log brought other stored certificates. */
    void logged() {
        lookingAtStored.plan();
    }

    @Override
    public void event(EventPlace place, ClusterEvent event) {
        if (event instanceof CertificateChanged
                || (event instanceof SettingsChanged(List<String> objects)
                        && objects.contains(StoredCertificates.OBJECT))) {
            lookWhenCaughtUp();
        }
    }

    @Override
    public void resync(NodeId origin, String reason) {
        // The certificates stay in use; the stored ones are read again below.
    }

    @Override
    public void reread(SortedSet<NodeId> origins) {
        lookWhenCaughtUp();
    }

    private void lookWhenCaughtUp() {
        Thread.ofVirtual().name("certificate-changed").start(() -> {
            if (!stored.catchUp()) {
                lane.execute(() -> mayBeBehind = true);
            }
            lookingAtStored.plan();
        });
    }

    /** Replaces the self-signed certificate when that is due. Clients may have pinned it, so this machine's clock alone does not decide. */
    private void renewOwn() {
        KeyedChain own = filed.getFirst();
        boolean isDue = clock.confirmed().filter(now -> renewal.isDue(own, now)).isPresent();
        if (isOperatorsFiles || !isDue) {
            return;
        }
        TlsMaterial made = SelfSigned.certificate(own.names(), clock, random);
        try {
            ClientTls.write(paths, made);
            filed = List.of(KeyedChain.of(made.chainPem(), made.privateKeyPem()));
        } catch (IOException failed) {
            say("the self-signed certificate is not renewed, it is tried again: " + failed);
        }
    }

    private void look() {
        renewOwn();
        try {
            lookAtFiles();
            fileProblem = Optional.empty();
        } catch (IOException | IllegalArgumentException unusable) {
            String problem = refusal(paths, unusable)
                    + "; the certificate before stays until these files can be used, but the node would not start again with them";
            fileProblem = Optional.of(problem);
            say(problem);
        }
        arrange(); // One of the stored ones may have expired.
        if (mayBeBehind) {
            mayBeBehind = false;
            lookWhenCaughtUp();
        }
        // A front end has no log to tell it that the former keys have come.
        if (hasReadFailed || !unreadable.isEmpty()) {
            lookAtStored();
        }
    }

    private void lookAtFiles() throws IOException {
        if (isOperatorsFiles || known.isEmpty()) {
            Optional<KeyedChain> changed = files.changed(this::requireNoWorse);
            changed.ifPresent(chain -> filed = List.of(chain));
            changed.filter(_ -> use == FileUse.SHARED).ifPresent(sharing::offer);
        }
    }

    /** A certificate that clients would refuse does not take the place of one that they accept. */
    private void requireNoWorse(KeyedChain next) {
        PemTlsContext.requireUsable(next);
        Instant now = clock.instant();
        if (isOperatorsFiles && filed.stream().anyMatch(before -> before.isValid(now))) {
            next.flaw(now).ifPresent(flaw -> {
                throw new IllegalArgumentException(flaw);
            });
        }
    }

    private void lookAtStored() {
        if (use != FileUse.ALONE) {
            hasReadFailed = true;
            List<StoredCertificate> all = stored.all();
            hasReadFailed = false;
            known = CertificateRank.best(
                    all.stream().flatMap(one -> one.chain().stream()).toList());
            List<String> before = unreadable;
            unreadable = all.stream()
                    .filter(one -> one.chain().isEmpty())
                    .map(StoredCertificate::problem)
                    .toList();
            unreadable.stream().filter(problem -> !before.contains(problem)).forEach(this::say);
        }
        arrange();
    }

    private void arrange() {
        Instant now = clock.instant();
        List<KeyedChain> valid =
                known.stream().filter(chain -> now.isBefore(chain.ends())).toList();
        try {
            if (isOperatorsFiles || known.isEmpty()) {
                show(CertificateRank.beside(filed.getFirst(), known, now));
            } else {
                show(CertificateRank.placeholdersLast(valid.isEmpty() ? known : valid));
            }
        } catch (IllegalArgumentException unusable) {
            say("the certificate before stays: " + unusable.getMessage());
        }
    }

    private void show(List<KeyedChain> chains) {
        Source own = isOperatorsFiles ? Source.FILES : Source.SELF_SIGNED;
        List<Shown> before = shown;
        List<Shown> next = chains.stream()
                .map(chain -> new Shown(chain, filed.contains(chain) ? own : Source.STORED))
                .toList();
        if (next.equals(before)) {
            return;
        }
        context.load(chains);
        shown = next;
        lastProblem = "";
        next.stream().filter(one -> !before.contains(one)).forEach(one -> {
            log.info(
                    "client listeners show the certificate for {} ({}, until {}) from now on",
                    String.join(", ", one.chain.names()),
                    one.chain.fingerprint().substring(0, 16),
                    one.chain.ends());
            one.chain.warning().ifPresent(warning -> log.warn("{}", warning));
            if (one.chain.endsSoon(clock.instant())) {
                log.warn(
                        "the certificate for {} expires at {}: bring a new one",
                        String.join(", ", one.chain.names()),
                        one.chain.ends());
            }
        });
    }

    private void say(String problem) {
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            log.warn("{}", problem);
        }
    }

    @Override
    public void close() {
        lane.close();
        sharing.close();
    }

    /** The role of the certificate files beside the stored certificates. */
    enum FileUse {
        /** The node made them for itself: they are never stored, and give way to any stored one. */
        SELF_SIGNED,
        /** The operator's: they are offered to the cluster, and give way to a better one for the same names. */
        SHARED,
        /** The operator's, for one listener or on a node without a cluster key: nothing else is shown, and they are not stored. */
        ALONE
    }

    /** The origin of a certificate. */
    enum Source {
        /** {@code tls.cert-path} and {@code tls.key-path}. */
        FILES,
        /** The replicated store. */
        STORED,
        /** Made by this node for itself. */
        SELF_SIGNED;

        /** Its name in the API. */
        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A certificate in use. */
    record Shown(KeyedChain chain, Source source) {}
}
