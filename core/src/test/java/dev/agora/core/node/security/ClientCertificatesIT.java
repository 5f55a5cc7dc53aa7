package dev.agora.core.node.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.bus.EventPlace;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificate;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.certificate.TestChain;
import dev.agora.core.config.TlsFiles;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.CertificateChanged;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.node.security.ClientCertificates.FileUse;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.AbsentStore;
import dev.agora.core.store.NoOtherNodes;
import dev.agora.core.store.SingleNodeLog;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.write.OperationWriter;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which certificate a node shows: the operator's files, the stored one, its own. */
class ClientCertificatesIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @SuppressWarnings("TimeInStaticInitializer") // The JDK checks certificates by the real clock.
    private static final Instant NOW = Instant.now();

    private static final WallClock CLOCK = () -> NOW;
    private static final KeyedChain UPLOADED = make(2, "mail.example.org");

    @TempDir
    Path folder;

    private final List<ClusterEvent> published = new CopyOnWriteArrayList<>();
    private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
    private RocksStore store;
    private AbsentStore rows;
    private SingleNodeLog log;
    private OperationWriter writer;
    private TlsFiles files;

    @BeforeEach
    void open() throws IOException {
        store = RocksStore.open(folder.resolve("store"), (account, types, position) -> {});
        rows = new AbsentStore(store);
        log = new SingleNodeLog(store);
        writer = new OperationWriter(
                log,
                new NoOtherNodes(),
                new NodeId(1),
                store,
                new OperationWriter.Times(Duration.ofSeconds(5), Duration.ofSeconds(5)),
                Sources.system());
        files = new TlsFiles(folder.resolve("chain.pem"), folder.resolve("key.pem"));
        write(make(1, "localhost"));
    }

    @AfterEach
    void close() {
        writer.close();
        store.close();
    }

    @Test
    void aStoredCertificateTakesThePlaceOfTheSelfSignedOneHereAndOnOtherNodes() throws IOException {
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret");
                ClientCertificates other = start(FileUse.SELF_SIGNED, "secret")) {
            assertThat(here.shown().getFirst().source()).isEqualTo(ClientCertificates.Source.SELF_SIGNED);

            here.add(UPLOADED);

            assertThat(published).containsExactly(new CertificateChanged(UPLOADED.names(), UPLOADED.fingerprint()));
            awaitShown(here, UPLOADED);
            other.event(new EventPlace(new NodeId(2), 0, 0), published.getFirst());
            awaitShown(other, UPLOADED);
        }
        try (ClientCertificates restarted = start(FileUse.SELF_SIGNED, "secret")) {
            assertThat(restarted.shown().getFirst().chain()).isEqualTo(UPLOADED);
        }
    }

    @Test
    void severalStoredOnesAreShownTheOldestFirstAndTheSelfSignedOneWhenNoneIsLeft() throws IOException {
        KeyedChain more = make(3, "mail.example.org", "mail.example.net");
        KeyedChain other = make(4, "other.example.com");
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            here.add(UPLOADED);
            here.add(other);
            here.add(more);

            awaitShown(here, more);
            assertThat(here.shown())
                    .as("the one that covers the first has taken its place")
                    .extracting(ClientCertificates.Shown::chain)
                    .containsExactly(more, other);

            for (StoredCertificate stored : stored("secret").all()) {
                here.remove(stored);
            }
            awaitShown(here, make(1, "localhost"));
        }
    }

    @Test
    void theKeyIsNotReadableInTheLogAndOnlyWithTheClusterKey() throws IOException {
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            here.add(UPLOADED);
        }

        String secret = UPLOADED.keyPem().lines().skip(1).findFirst().orElseThrow();
        assertThat(log.entries)
                .allSatisfy(entry -> assertThat(new String(entry, StandardCharsets.ISO_8859_1))
                        .doesNotContain(secret));
        assertThat(stored("another").all())
                .singleElement()
                .extracting(StoredCertificate::problem)
                .asString()
                .contains("another cluster key", "agora certificate remove Certificate/");
        try (ClientCertificates other = start(FileUse.SELF_SIGNED, "another")) {
            assertThat(other.shown().getFirst().source()).isEqualTo(ClientCertificates.Source.SELF_SIGNED);
            assertThat(other.warnings()).singleElement().asString().contains("another cluster key");
        }
    }

    @Test
    void renewsItsOwnCertificateBeforeItEnds() throws IOException {
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            KeyedChain first = here.shown().getFirst().chain();

            ahead.set(Duration.ofDays(385));

            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() -> !here.shown().getFirst().chain().equals(first));
            KeyedChain next = here.shown().getFirst().chain();
            assertThat(next.names()).isEqualTo(first.names());
            assertThat(next.ends()).isAfter(first.ends().plus(Duration.ofDays(365)));
            assertThat(files.certificate()).hasContent(next.chainPem());
        }
    }

    @Test
    void getsAValidCertificateWhereverTheClockWent() throws IOException {
        ahead.set(Duration.ofDays(3650));
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            assertThat(isValid(here)).isTrue();
        }

        ahead.set(Duration.ZERO);
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            assertThat(isValid(here)).as("while NTP may still set the clock").isFalse();
            ahead.set(SelfSignedRenewal.PATIENCE);
            Awaitility.await().atMost(LIMIT).until(() -> isValid(here));
        }
    }

    private boolean isValid(ClientCertificates certificates) {
        return certificates.shown().getFirst().chain().isValid(Instant.now().plus(ahead.get()));
    }

    @Test
    void leavesTheOperatorsExpiredFilesAlone() throws IOException {
        String before = Files.readString(files.certificate());
        ahead.set(Duration.ofDays(400));

        start(FileUse.ALONE, "secret").close();

        assertThat(files.certificate()).hasContent(before);
    }

    @Test
    void keepsFilesThatAreNotSharedWhateverIsStored() throws IOException {
        KeyedChain renewed = make(3, "renewed.example.org");
        try (ClientCertificates here = start(FileUse.ALONE, "secret")) {
            here.add(UPLOADED);
            write(renewed);

            awaitShown(here, renewed);
            assertThat(here.shown().getFirst().source()).isEqualTo(ClientCertificates.Source.FILES);
        }
    }

    @Test
    void showsAFileRenewedOnOneNodeOnAllNodes() throws IOException {
        KeyedChain renewed = issued(1, "mail.example.org");
        TlsFiles neverRenewed = new TlsFiles(folder.resolve("old-chain.pem"), folder.resolve("old-key.pem"));
        try (ClientCertificates plain = start(FileUse.SELF_SIGNED, "secret")) {
            write(issued(60, "mail.example.org"));
            Files.copy(files.certificate(), neverRenewed.certificate());
            Files.copy(files.key(), neverRenewed.key());
            try (ClientCertificates here = start(FileUse.SHARED, "secret");
                    ClientCertificates old =
                            ClientCertificates.start(sources("secret"), neverRenewed, FileUse.SHARED)) {
                write(renewed);

                ClusterEvent told = new CertificateChanged(renewed.names(), renewed.fingerprint());
                Awaitility.await().atMost(LIMIT).until(() -> published.contains(told));
                for (ClientCertificates node : List.of(here, old, plain)) {
                    node.event(new EventPlace(new NodeId(2), 0, 0), told);
                    awaitShown(node, renewed);
                    assertThat(node.shown()).hasSize(1);
                }
                assertThat(storedChains()).containsExactly(renewed);
            }
        }
    }

    @Test
    void storesNoFileThatIsOlderOrExpired() throws IOException {
        StoredCertificates stored = stored("secret");
        KeyedChain newer = issued(10, "mail.example.org");
        stored.put(newer);

        assertThat(stored.offer(issued(20, "mail.example.org"))).isFalse();
        assertThat(stored.offer(issued(30, "*.example.org", "example.net"))).isFalse();
        assertThat(stored.offer(issued(500, "other.example.com"))).isFalse();
        assertThatThrownBy(() -> stored.offer(issued(-5, "mail.example.org"))).hasMessageContaining("not valid before");
        assertThat(storedChains()).containsExactly(newer);
    }

    @Test
    void letsNoFileUndoWhatAnAdministratorDid() throws IOException {
        StoredCertificates stored = stored("secret");
        KeyedChain file = issued(10, "mail.example.org");
        KeyedChain older = issued(20, "mail.example.org");
        assertThat(stored.offer(file)).isTrue();

        stored.put(older);
        assertThat(stored.offer(file)).as("replaced").isFalse();
        assertThat(storedChains()).containsExactly(older);

        stored.remove(stored.all().getFirst());
        assertThat(stored.offer(older)).as("removed").isFalse();
        assertThat(storedChains()).isEmpty();
    }

    private List<KeyedChain> storedChains() {
        return stored("secret").all().stream()
                .flatMap(row -> row.chain().stream())
                .toList();
    }

    private static KeyedChain issued(int daysAgo, String... names) {
        TlsMaterial made = SelfSigned.certificate(
                List.of(names), () -> NOW.minus(Duration.ofDays(daysAgo)), RandomSource.seeded(daysAgo));
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }

    @Test
    void goesOnWarningOfAnExpiredCertificateBesideItsFiles() throws IOException {
        KeyedChain expired = issued(5000, "imap.example.net");
        stored("secret").put(expired);
        stored("secret").put(issued(5001, "localhost"));

        try (ClientCertificates here = start(FileUse.SHARED, "secret")) {
            assertThat(here.warnings()).singleElement().asString().contains("imap.example.net", "expired at");
            assertThat(here.firstEnd()).contains(expired.ends());
        }
    }

    @Test
    void warnsOfBrokenFilesUntilTheyAreMended() throws IOException {
        try (ClientCertificates here = start(FileUse.ALONE, "secret")) {
            List<ClientCertificates.Shown> before = here.shown();
            Files.writeString(files.key(), "nothing");

            Awaitility.await().atMost(LIMIT).until(() -> here.fileProblem().isPresent());
            assertThat(here.warnings()).singleElement().asString().contains(files.key() + " cannot be used");
            assertThat(here.shown()).isEqualTo(before);

            write(UPLOADED);
            awaitShown(here, UPLOADED);
            assertThat(here.warnings()).isEmpty();
        }
    }

    @Test
    void storesNoCertificateThatTlsCannotUse() throws Exception {
        TestChain made = TestChain.of("Ed448", NOW);
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            assertThatThrownBy(() -> here.add(KeyedChain.of(made.own(), made.key())))
                    .hasMessageContaining("cannot be used for TLS");
        }

        assertThat(storedChains()).isEmpty();
    }

    @Test
    void storesTheIssuersThatAFileLackedAtFirst() throws Exception {
        TestChain made = TestChain.of("EC", NOW);
        KeyedChain bare = KeyedChain.of(made.own(), made.key());
        KeyedChain whole = KeyedChain.of(made.own() + made.middle(), made.key());
        StoredCertificates stored = stored("secret");

        assertThat(stored.offer(bare)).isTrue();
        assertThat(stored.offer(whole)).isTrue();
        assertThat(stored.offer(bare)).isFalse();

        assertThat(storedChains()).containsExactly(whole);
    }

    @Test
    void keepsAValidFileUntilTheNextOneIsValidToo() throws IOException {
        KeyedChain early = issued(-5, "localhost");
        try (ClientCertificates here = start(FileUse.ALONE, "secret")) {
            List<ClientCertificates.Shown> before = here.shown();
            write(early);

            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() -> here.fileProblem().orElse("").contains("not valid before"));
            assertThat(here.shown()).isEqualTo(before);

            ahead.set(Duration.ofDays(6));
            awaitShown(here, early);
        }
    }

    @Test
    void looksAgainAfterAFailedRead() throws IOException {
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            stored("secret").put(UPLOADED);
            rows.leaveAfter(0);

            here.logged();
            Awaitility.await().atMost(LIMIT).until(() -> rows.failures() > 0);
            rows.comeBack();

            awaitShown(here, UPLOADED);
        }
    }

    @Test
    void looksAgainByItselfWhileACertificateDoesNotOpen() throws IOException {
        stored("another secret").put(UPLOADED);
        try (ClientCertificates frontEnd = start(FileUse.SELF_SIGNED, "secret")) {
            frontEnd.logged();
            Awaitility.await().atMost(LIMIT).until(() -> !frontEnd.warnings().isEmpty());

            stored("secret").put(UPLOADED);

            awaitShown(frontEnd, UPLOADED);
        }
    }

    @Test
    void looksAgainWhenTheLogBringsTheFormerKeys() throws IOException {
        try (ClientCertificates joined = start(FileUse.SELF_SIGNED, "secret")) {
            stored("secret").put(UPLOADED);

            joined.logged(StoreSecret.FORMER);

            awaitShown(joined, UPLOADED);
        }
    }

    @Test
    void filesThatCannotBeUsedFailTheStartAndAreNamed() throws IOException {
        Files.writeString(files.key(), "nothing");

        assertThatThrownBy(() -> start(FileUse.ALONE, "secret").close())
                .isInstanceOf(IOException.class)
                .hasMessageContaining(files.key().toString())
                .hasMessageContaining("no private key in PEM");
    }

    @Test
    void keepsItsKeyWhileNobodyConfirmsThatTheCertificateHasEnded() throws IOException {
        String before = Files.readString(files.key());
        WallClock wrong = new WallClock() {
            @Override
            public Instant instant() {
                return NOW.plus(Duration.ofDays(3650));
            }

            @Override
            public Optional<Instant> confirmed() {
                return Optional.empty();
            }
        };

        ClientCertificates.start(sources("secret", wrong), files, FileUse.SELF_SIGNED)
                .close();

        assertThat(files.key()).hasContent(before);
    }

    /** On a front end no log tells of the change later. */
    @Test
    void looksAgainForACertificateAfterAFailedCatchUp() throws IOException {
        write(make(1, "localhost"));
        try (ClientCertificates here = start(FileUse.SELF_SIGNED, "secret")) {
            log.confirmsNoReads = true;
            stored("secret").succeeding(UPLOADED, _ -> false).forEach(log::commitElsewhere);
            rows.leaveAfter(0);
            here.event(
                    new EventPlace(new NodeId(2), 0, 0),
                    new CertificateChanged(UPLOADED.names(), UPLOADED.fingerprint()));
            Awaitility.await().atMost(LIMIT).until(() -> rows.failures() > 0);

            rows.comeBack();
            log.confirmsNoReads = false;

            awaitShown(here, UPLOADED);
        }
    }

    private static void awaitShown(ClientCertificates certificates, KeyedChain chain) {
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> certificates.shown().getFirst().chain().equals(chain));
    }

    private ClientCertificates start(FileUse use, String secret) throws IOException {
        return ClientCertificates.start(sources(secret), files, use);
    }

    private ClientCertificates.Parts sources(String secret) {
        return sources(secret, () -> Instant.now().plus(ahead.get()));
    }

    private ClientCertificates.Parts sources(String secret, WallClock clock) {
        return new ClientCertificates.Parts(
                stored(secret), clock, RandomSource.secure(), published::add, host -> Optional.empty());
    }

    private StoredCertificates stored(String secret) {
        KeyRing ring = KeyRing.of(TestKeys.named(secret.repeat(8)));
        return new StoredCertificates(
                rows, writer, new SecretSealer(ring, RandomSource.secure()::bytes), WallClock.system());
    }

    private void write(KeyedChain chain) throws IOException {
        Files.writeString(files.certificate(), chain.chainPem());
        Files.writeString(files.key(), chain.keyPem());
    }

    private static KeyedChain make(int seed, String... names) {
        TlsMaterial made = SelfSigned.certificate(List.of(names), CLOCK, RandomSource.seeded(seed));
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }
}
