package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.config.JmapConfig;
import dev.agora.core.config.PortSetting;
import dev.agora.core.config.PushConfig;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.push.PushClient;
import dev.agora.core.push.Pushers;
import dev.agora.core.push.TestMembers;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.NoOtherNodes;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.remote.StoreUnreachableException;
import dev.agora.core.submission.OwnUsers;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.push.PushMethods;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** JMAP of one node over real sockets and a store on disk, with the account of anna@example.org. */
final class JmapNode implements AutoCloseable {
    static final long MOST_OCTETS = 1_000_000;
    private static final Duration THROTTLE = Duration.ofMillis(50);
    private static final KeyRing RING = KeyRing.of(TestKeys.named("a key of JMAP's tests"));
    private static final WebPushKey PUSH_KEY = new WebPushKey(RING::primary);

    final SingleNodeMail node;
    final AccountId account;

    final AccessTokens tokens;

    /** By which tokens expire. */
    volatile WallClock tokenClock = WallClock.system();

    final Sessions sessions;
    final JmapService service;

    /** Whether the store seems to be away when a session begins. */
    volatile boolean failsNewSessions;

    /** Whether the password seems to be changed just after it was verified. */
    volatile boolean revokesAfterLogin;

    /** The only key that opens tokens. */
    volatile ClusterKey tokenKey = RING.primary();

    /** Runs when a credential was checked, before the caller hears the verdict. */
    volatile Runnable afterCredentialCheck = () -> {};

    private final Authenticator authenticator = new Anna();
    private final HttpServer server;
    private final Pushers pushers;
    private final HttpClient client = HttpClient.newHttpClient();

    JmapNode(Path folder) {
        this(folder, Optional.empty());
    }

    /** One that trusts an authority of push services on this machine. */
    JmapNode(Path folder, Optional<Path> authority) {
        this(
                folder,
                authority,
                new JmapService.Cluster(
                        new NodeId(1), new NoOtherNodes(), Optional::empty, () -> Duration.ZERO, "127.0.0.1", true),
                false);
    }

    /** One of several. */
    JmapNode(Path folder, Optional<Path> authority, JmapService.Cluster cluster, boolean servesOldReads) {
        node = new SingleNodeMail(folder);
        node.useLatestFormat();
        account = ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna@example.org", "hash")))
                .account();
        pushers = pushers(authority);
        pushers.open();
        node.notifier.listen(account, (types, position) -> pushers.changed(account, types, position));
        tokens = new AccessTokens(
                new SecretSealer(() -> List.of(tokenKey), RandomSource.secure()::bytes),
                authenticator,
                () -> tokenClock.instant());
        sessions = new Sessions(node.notifier);
        service = new JmapService(
                config(servesOldReads),
                new JmapService.Services(
                        node.objects,
                        new EmailQuery(node.objects, node.search, new MailboxIndexes(), Duration.ofSeconds(30)),
                        new OwnUsers(node.delivery),
                        pushers,
                        PUSH_KEY,
                        authenticator,
                        tokens,
                        sessions,
                        cluster,
                        Sources.system()));
        server = new HttpServer(
                new ListenerConfig("jmap", new HostPort("127.0.0.1", 0), false, "jmap.port", true),
                TlsContextSource.none(),
                service,
                ProtocolWatch.none(),
                Sources.system());
        server.start();
    }

    /** Knows one password, whose credential is {@code first}. */
    private final class Anna implements Authenticator {
        @Override
        public LoginOutcome verify(String name, String password) {
            return password.equals("secret") ? recognize(account, "first") : new LoginOutcome.Denied();
        }

        @Override
        public boolean isCurrent(AccountId whose, String credential) {
            if (failsNewSessions) {
                throw new StoreUnreachableException("no replica answers");
            }
            boolean isCurrent = !revokesAfterLogin && credential.equals("first");
            afterCredentialCheck.run();
            return isCurrent;
        }

        @Override
        public LoginOutcome recognize(AccountId whose, String credential) {
            return credential.equals("first")
                    ? new LoginOutcome.Accepted(whose, "anna@example.org", credential)
                    : new LoginOutcome.Denied();
        }
    }

    private Pushers pushers(Optional<Path> authority) {
        try {
            return new Pushers(
                    node.objects,
                    new PushClient(
                            new PushClient.Reach(
                                    AddressRanges.parse(List.of("127.0.0.0/8", "::1")), Set::of, authority),
                            PUSH_KEY,
                            Sources.system()),
                    new Pushers.Parts(
                            new TestMembers(1),
                            new NoOtherNodes(),
                            (name, password) -> new LoginOutcome.Denied(),
                            Duration.ofMillis(50),
                            PushMethods.words(node.objects),
                            Sources.system()));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Puts a message into anna's inbox. */
    void append(String message) {
        try (Spool spool = node.spool(message.getBytes(StandardCharsets.UTF_8))) {
            node.mail.append(
                    account,
                    node.inbox(account).id(),
                    List.of(new MailService.NewMail(spool, Set.of(), Instant.EPOCH)));
        }
    }

    int port() {
        return server.boundPort().orElseThrow();
    }

    /** A request of anna's. */
    HttpRequest.Builder request(String path) {
        String login = Base64.getEncoder().encodeToString("anna@example.org:secret".getBytes(StandardCharsets.UTF_8));
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .header("Authorization", "Basic " + login);
    }

    <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler) throws IOException {
        try {
            return client.send(request.build(), handler);
        } catch (InterruptedException interrupted) {
            throw new IOException(interrupted);
        }
    }

    /** The answer to a request in JSON. */
    HttpResponse<byte[]> post(String json) throws IOException {
        return send(
                request("/jmap/api")
                        .header("Content-Type", "application/json; charset=utf-8")
                        .POST(HttpRequest.BodyPublishers.ofString(json)),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    /** The answer to a request with these calls. */
    HttpResponse<byte[]> post(JsonNode calls) throws IOException {
        for (JsonNode call : calls) {
            ObjectNode arguments = (ObjectNode) call.get(1);
            if (!arguments.has("accountId")) {
                arguments.put("accountId", "a" + account);
            }
        }
        ObjectNode request = Json.object();
        request.putArray("using")
                .add("urn:ietf:params:jmap:core")
                .add("urn:ietf:params:jmap:mail")
                .add("urn:ietf:params:jmap:submission")
                .add("urn:ietf:params:jmap:vacationresponse")
                .add("urn:ietf:params:jmap:blob")
                .add("urn:ietf:params:jmap:quota");
        request.set("methodCalls", calls);
        return post(request.toString());
    }

    /** The arguments of the response to one call. A single quote in {@code arguments} stands for a double one. */
    JsonNode call(String method, String arguments) throws IOException {
        String calls = "[['" + method + "'," + arguments + ",'0']]";
        return call(Json.read(calls.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .at("/0/1");
    }

    /** The responses to method calls, each of which is about anna's account unless it names another one. */
    JsonNode call(JsonNode calls) throws IOException {
        HttpResponse<byte[]> response = post(calls);
        assertThat(response.statusCode())
                .as(new String(response.body(), StandardCharsets.UTF_8))
                .isEqualTo(200);
        return Json.read(response.body()).get("methodResponses");
    }

    @Override
    public void close() {
        server.close();
        pushers.close();
        node.close();
    }

    private static JmapConfig config(boolean servesOldReads) {
        return new JmapConfig(
                Optional.empty(),
                new PortSetting(0, false),
                "127.0.0.1",
                Optional.empty(),
                false,
                Duration.ofSeconds(5),
                THROTTLE,
                THROTTLE,
                THROTTLE,
                new PushConfig(List.of(), Optional.empty()),
                MOST_OCTETS,
                servesOldReads);
    }
}
