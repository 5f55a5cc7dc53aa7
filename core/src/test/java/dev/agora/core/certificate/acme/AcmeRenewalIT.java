package dev.agora.core.certificate.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificate;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.AcmeConfig.Challenge;
import dev.agora.core.config.PortSetting;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.HostPort;
import dev.agora.core.role.Tenure;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.acme.ChallengeService;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.PemTlsContext;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Orders at a real ACME server, Debian's pebble, which looks at real ports. */
class AcmeRenewalIT {
    @TempDir
    Path folder;

    private final List<KeyedChain> told = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> open = new CopyOnWriteArrayList<>();
    private SingleNodeMail node;
    private StoredCertificates stored;
    private AcmeMemory memory;
    private Pebble pebble;

    @BeforeEach
    void start() throws IOException {
        node = opened(new SingleNodeMail(folder));
        SecretSealer sealer =
                new SecretSealer(KeyRing.of(TestKeys.named("a key of these tests")), RandomSource.secure()::bytes);
        stored = new StoredCertificates(node.store, node.writer, sealer, WallClock.system());
        memory = new AcmeMemory(node.store, sealer);
        ChallengeAnswers answers = opened(new ChallengeAnswers(node.store, node.writer::catchUp));
        int http = serve(false, TlsContextSource.none(), answers);
        PemTlsContext tls = new PemTlsContext(answers::certificate);
        tls.load(List.of(selfSigned()));
        pebble = opened(Pebble.start(folder.resolve("pebble"), http, serve(true, tls, answers)));
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.addFirst(part);
        return part;
    }

    private int serve(boolean isEncrypted, TlsContextSource tls, ChallengeAnswers answers) {
        HttpServer server = opened(new HttpServer(
                new ListenerConfig("test", new HostPort("127.0.0.1", 0), isEncrypted, "test.port", true),
                tls,
                new ChallengeService(answers::file),
                ProtocolWatch.none(),
                Sources.system()));
        server.start();
        return server.boundPort().orElseThrow();
    }

    private static KeyedChain selfSigned() {
        var made = dev.agora.core.crypto.SelfSigned.certificate(
                List.of("localhost"), WallClock.system(), RandomSource.secure());
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : open) {
            part.close();
        }
    }

    @ParameterizedTest
    @EnumSource(Challenge.class)
    void provesNamesInEachWay(Challenge challenge) throws Exception {
        String second = challenge == Challenge.DNS_01 ? "*.example.org" : "imap.example.org";

        assertThat(run(challenge, UnaryOperator.identity(), "example.org", second))
                .startsWith("there is a new certificate for example.org, " + second);

        KeyedChain chain = certificate();
        assertThat(chain.names()).containsExactlyInAnyOrder("example.org", second);
        assertThat(told).containsExactly(chain);
        assertThat(memory.outlook().fingerprint()).isEqualTo(chain.fingerprint());
        assertThat(run(challenge, UnaryOperator.identity(), "example.org", second))
                .startsWith("the certificate is renewed after ");
    }

    @Test
    void saysWhyAnOrderFailedAndMakesTheNextOneLaterOrWhenSomebodyWishesIt() throws Exception {
        UnaryOperator<Command> mute =
                command -> command instanceof Command.PutSetting(String key, var _) && key.equals("AcmeChallenge")
                        ? new Command.PutSetting(key, new byte[0])
                        : command;

        assertThatThrownBy(() -> run(Challenge.HTTP_01, mute, "mail.example.org"))
                .hasMessageContainingAll("does not believe that mail.example.org is yours", "404", "Port 80");

        assertThat(memory.outlook().problem().orElseThrow()).contains("Port 80", "agora certificate renew");
        assertThat(run(Challenge.HTTP_01, mute, "mail.example.org")).startsWith("the last order failed");
        node.write(AcmeMemory.wish(1));
        run(Challenge.HTTP_01, UnaryOperator.identity(), "mail.example.org");
        assertThat(certificate().names()).containsExactly("mail.example.org");
        assertThat(memory.outlook().problem()).isEmpty();
    }

    @Test
    void ordersAnewWhenTheServerHasForgottenTheOrderAndClosedTheAccount() throws Exception {
        AcmeKey account = AcmeKey.create();
        try (AcmeServer server = new AcmeServer(settings(Challenge.HTTP_01))) {
            server.login(account).getAccount().deactivate();
        }
        String forgotten = pebble.directory().replace("/dir", "/my-order/forgotten");
        var order = new AcmeState.OpenOrder(pebble.directory(), forgotten, List.of("example.org"), AcmeKey.create());
        node.write(memory.store(AcmeState.NONE.withAccount(account).withOrder(order)));

        run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org");

        assertThat(certificate().names()).containsExactly("example.org");
        assertThat(memory.read().account().orElseThrow().pem()).isNotEqualTo(account.pem());
    }

    /** The server may have issued that order's certificate, and counts it. */
    @ParameterizedTest
    @CsvSource({"rateLimited, true", "serverInternal, false"})
    void keepsAnOrderAboutWhichTheServerCannotTellForNow(String problem, boolean hasFailedBefore) throws Exception {
        var busy = com.sun.net.httpserver.HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        busy.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
            exchange.sendResponseHeaders(503, 0);
            String body = "{\"type\":\"urn:ietf:params:acme:error:" + problem + "\",\"detail\":\"come back later\"}";
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        busy.start();
        open.add(() -> busy.stop(0));
        String url = "http://127.0.0.1:" + busy.getAddress().getPort() + "/order";
        var order = new AcmeState.OpenOrder(pebble.directory(), url, List.of("example.org"), AcmeKey.create());
        AcmeState begun = AcmeState.NONE.withOrder(order);
        Setback past = new Setback(1, Instant.EPOCH, Instant.EPOCH, "no answer");
        node.write(memory.store(hasFailedBefore ? begun.failed(past, 0) : begun));

        assertThatThrownBy(() -> run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org"))
                .hasMessageContaining("come back later");

        assertThat(memory.read().order().orElseThrow().url()).isEqualTo(url);
    }

    @Test
    void endsWhatAStuckHookHasStarted() throws Exception {
        Path child = folder.resolve("child");
        Files.writeString(
                pebble.dnsHook(), "#!/bin/sh\n[ $1 = cleanup ] && exit\nsleep 100 &\necho $! >" + child + "\nwait\n");
        try (ExecutorService holder = Executors.newSingleThreadExecutor()) {
            var _ = holder.submit(() -> run(Challenge.DNS_01, UnaryOperator.identity(), "example.org"));
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(child) && Files.size(child) > 0);
            holder.shutdownNow();
        }

        long pid = Long.parseLong(Files.readString(child).strip());
        Awaitility.await()
                .until(() -> ProcessHandle.of(pid)
                        .flatMap(left -> left.info().command())
                        .isEmpty());
    }

    @Test
    void goesOnWithAnOrderWhoseNodeDied() throws Exception {
        AcmeKey key = keyOfAnOrderWhoseNodeDies();

        run(Challenge.TLS_ALPN_01, UnaryOperator.identity(), "mail.example.org");

        assertThat(certificate().own().getPublicKey()).isEqualTo(key.pair().getPublic());
        assertThat(pebble.output().split("Issued certificate")).hasSize(2);
    }

    @Test
    void cleansUpEachNameThoughOneFails() throws Exception {
        Path calls = folder.resolve("calls");
        Files.writeString(pebble.dnsHook(), "#!/bin/sh\necho $1 $2 >>" + calls + "\nexit 3\n");

        assertThatThrownBy(() -> run(Challenge.DNS_01, UnaryOperator.identity(), "a.example.org", "b.example.org"))
                .hasMessageContaining("ended with 3");

        assertThat(calls).content().contains("cleanup _acme-challenge.a.example", "cleanup _acme-challenge.b.example");
    }

    @Test
    void keepsWhatAHookPrintsOutOfTheHealthCheck() throws Exception {
        Files.writeString(pebble.dnsHook(), "#!/bin/sh\necho Bearer hidden\nexit 3\n");

        assertThatThrownBy(() -> run(Challenge.DNS_01, UnaryOperator.identity(), "example.org"))
                .hasMessageContaining("ended with 3");

        assertThat(memory.outlook().problem().orElseThrow())
                .contains("in the log")
                .doesNotContain("Bearer");
    }

    @Test
    void takesANewKeyWhenSomebodyWishesAfterAFailure() throws Exception {
        Files.writeString(pebble.dnsHook(), "#!/bin/sh\nexit 3\n");
        assertThatThrownBy(() -> run(Challenge.DNS_01, UnaryOperator.identity(), "example.org"))
                .hasMessageContaining("ended with 3");
        AcmeKey before = memory.read().order().orElseThrow().key();

        node.write(AcmeMemory.wish(1));
        run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org");

        assertThat(certificate().own().getPublicKey())
                .isNotEqualTo(before.pair().getPublic());
    }

    @Test
    void endsAnOrderWhoseNodeDiedAfterStoring() throws Exception {
        UnaryOperator<Command> dying = command -> {
            if (!stored.all().isEmpty()) {
                throw new IllegalStateException("the node dies");
            }
            return command;
        };
        assertThatThrownBy(() -> run(Challenge.HTTP_01, dying, "example.org")).hasMessageContaining("dies");

        run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org");

        assertThat(memory.read().order()).isEmpty();
        assertThat(told).containsExactly(certificate());
    }

    @Test
    void grantsNoWishByAnOrderThatWasOpenBefore() throws Exception {
        AcmeKey stolen = keyOfAnOrderWhoseNodeDies();
        node.write(AcmeMemory.wish(1));

        run(Challenge.TLS_ALPN_01, UnaryOperator.identity(), "mail.example.org");

        assertThat(certificate().own().getPublicKey())
                .isNotEqualTo(stolen.pair().getPublic());
    }

    @Test
    void replacesTheLastCertificateWhenANameIsGivenUp() throws Exception {
        run(Challenge.HTTP_01, UnaryOperator.identity(), "mail.example.org", "test.example.org");
        node.write(AcmeMemory.wish(1));

        run(Challenge.HTTP_01, UnaryOperator.identity(), "mail.example.org");

        assertThat(certificate().names()).containsExactly("mail.example.org");
    }

    @Test
    void replacesTheCertificateOfAStagingServerWhateverItsNames() throws Exception {
        run(Challenge.HTTP_01, UnaryOperator.identity(), "mail.example.org", "test.example.org");
        noteIssued("https://staging.example/directory", Instant.now());

        run(Challenge.HTTP_01, UnaryOperator.identity(), "mail.example.org");

        assertThat(certificate().names()).containsExactly("mail.example.org");
    }

    @Test
    void failsOnceTheServerCouldNotBeAskedForHours() throws Exception {
        run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org");
        pebble.close();

        noteIssued(pebble.directory(), Instant.now().minus(Duration.ofHours(5)));
        assertThat(run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org"))
                .startsWith("the certificate is renewed after ");

        noteIssued(pebble.directory(), Instant.now().minus(Duration.ofHours(7)));
        assertThatThrownBy(() -> run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org"))
                .hasMessageContaining("cannot be asked");
        assertThat(run(Challenge.HTTP_01, UnaryOperator.identity(), "example.org"))
                .startsWith("the certificate is renewed after ");
    }

    private void noteIssued(String directory, Instant ask) throws IOException {
        Suggestion times = new Suggestion(Optional.empty(), Suggestion.afterTwoThirds(certificate()), ask);
        node.write(memory.store(memory.read()
                .succeeded(new AcmeState.Issued(directory, certificate().fingerprint(), times), 0)));
    }

    @Test
    void endsAHookThatPrintsInALoop() throws Exception {
        Files.writeString(
                pebble.dnsHook(),
                "#!/bin/sh\n[ $1 = cleanup ] && exit\nhead -c 20000000 /dev/zero | tr '\\0' y\nsleep 100\n");

        assertThatThrownBy(() -> run(Challenge.DNS_01, UnaryOperator.identity(), "example.org"))
                .hasMessageContaining("printed 16 MiB");
    }

    @Test
    void givesEachOrderTwoTries() throws Exception {
        Files.writeString(pebble.dnsHook(), "#!/bin/sh\nexit 3\n");
        Setback over = new Setback(1, Instant.EPOCH, Instant.EPOCH, "no answer");
        node.write(memory.store(AcmeState.NONE.failed(over, 0)));

        for (boolean isKept : List.of(true, false)) {
            assertThatThrownBy(() -> run(Challenge.DNS_01, UnaryOperator.identity(), "example.org"))
                    .hasMessageContaining("ended with 3");
            assertThat(memory.read().order().isPresent()).isEqualTo(isKept);
            node.write(memory.store(memory.read().failed(over, 0)));
        }
    }

    private AcmeKey keyOfAnOrderWhoseNodeDies() throws IOException {
        UnaryOperator<Command> dying = command -> {
            if (command instanceof Command.PutSetting(String key, var _) && key.startsWith("Certificate")) {
                throw new IllegalStateException("the node dies before it has stored the certificate");
            }
            return command;
        };
        assertThatThrownBy(() -> run(Challenge.TLS_ALPN_01, dying, "mail.example.org"))
                .hasMessageContaining("dies");
        return memory.read().order().orElseThrow().key();
    }

    private KeyedChain certificate() {
        return stored.all().stream()
                .map(StoredCertificate::chain)
                .flatMap(Optional::stream)
                .reduce((one, other) -> {
                    throw new AssertionError("there are several");
                })
                .orElseThrow();
    }

    private String run(Challenge challenge, UnaryOperator<Command> fence, String... names) throws Exception {
        AcmeRenewal.Parts parts = new AcmeRenewal.Parts(stored, memory, told::add, Sources.system());
        return AcmeRenewal.task(settings(challenge, names), parts).work().run(new Tenure(node.writer, fence));
    }

    private AcmeConfig settings(Challenge challenge, String... names) {
        return new AcmeConfig(
                List.of(names),
                URI.create(pebble.directory()),
                Optional.of("postmaster@example.org"),
                challenge,
                new PortSetting(80, false),
                Optional.of(pebble.dnsHook()),
                Optional.of(pebble.trust()),
                Optional.empty(),
                Optional.empty());
    }
}
