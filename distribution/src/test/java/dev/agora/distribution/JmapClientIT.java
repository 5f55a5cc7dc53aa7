package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.ListenableFuture;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import rs.ltt.jmap.client.JmapClient;
import rs.ltt.jmap.common.entity.Email;
import rs.ltt.jmap.common.entity.EmailAddress;
import rs.ltt.jmap.common.entity.EmailBodyPart;
import rs.ltt.jmap.common.entity.EmailBodyValue;
import rs.ltt.jmap.common.entity.Identity;
import rs.ltt.jmap.common.entity.StateChange;
import rs.ltt.jmap.common.entity.filter.EmailFilterCondition;
import rs.ltt.jmap.common.entity.query.EmailQuery;
import rs.ltt.jmap.mua.Mua;
import rs.ltt.jmap.mua.cache.InMemoryCache;

/** The mail program inside of Ltt.rs for Android, unchanged: it keeps what it reads and asks for changes alone, by requests and by WebSocket. */
class JmapClientIT {
    private static final int SECONDS = 60;

    @Test
    void sendsFindsFilesAndDeletesMail(@TempDir Path folder) throws Exception {
        NodeProcess node =
                new NodeProcess(1, Site.loopback(1).getFirst(), folder, "-Xmx512m", List.of("--cluster.node-id=1"));
        try (ProcessCluster cluster = new ProcessCluster(List.of(node))) {
            cluster.start();
            cluster.awaitFormed();
            cluster.addAccount(ProcessCluster.ADDRESS);
            trust(node, folder.resolve("trusted.p12"));
            HttpUrl session = HttpUrl.get("https://127.0.0.1:" + node.ports().jmap() + "/.well-known/jmap");
            String account;
            try (Jmap jmap = new Jmap(node)) {
                account = jmap.account();
            }
            for (boolean isSocket : List.of(false, true)) {
                Cache cache = new Cache();
                try (Mua program = Mua.builder()
                                .username(ProcessCluster.ADDRESS)
                                .password(ProcessCluster.PASSWORD)
                                .sessionResource(session)
                                .accountId(account)
                                .useWebSocket(isSocket)
                                .cache(cache)
                                .build();
                        JmapClient listener =
                                new JmapClient(ProcessCluster.ADDRESS, ProcessCluster.PASSWORD, session)) {
                    listener.setUseWebSocket(isSocket);
                    use(program, cache, listener, "by socket " + isSocket);
                }
            }
            answersMailOfAColleagueWhileAway(cluster, node);
            getsAndDestroysMoreMailThanACallMayName(node, session);
        }
    }

    private static void getsAndDestroysMoreMailThanACallMayName(NodeProcess node, HttpUrl session) throws Exception {
        Cache cache = new Cache();
        try (Jmap jmap = new Jmap(node);
                Mua program = Mua.builder()
                        .username(ProcessCluster.ADDRESS)
                        .password(ProcessCluster.PASSWORD)
                        .sessionResource(session)
                        .accountId(jmap.account())
                        .queryPageSize(20L)
                        .cache(cache)
                        .build()) {
            EmailQuery all = EmailQuery.unfiltered(true);
            end(program.query(all));
            int before = cache.emails().size();
            String mailbox = jmap.call("Mailbox/query", "\"filter\":{\"role\":\"trash\"}")
                    .at("/ids/0")
                    .asText();
            String creations = IntStream.range(0, 350)
                    .mapToObj(number -> "\"e%d\":{\"mailboxIds\":{\"%s\":true}}".formatted(number, mailbox))
                    .collect(Collectors.joining(",", "\"create\":{", "}"));
            for (int call = 0; call < 3; call++) {
                jmap.call("Email/set", creations);
            }

            // New mail comes in pages: 1,050 take three with this heap.
            for (int page = 0; page < 3; page++) {
                end(program.refresh());
            }
            end(program.query(all));
            assertThat(cache.emails()).hasSize(before + 1050);

            assertThat(end(program.emptyTrash())).isTrue();
            end(program.refresh());
            assertThat(cache.emails()).hasSize(before);
        }
    }

    /** Without a smarthost, neither the mail nor its answer comes by LMTP. */
    private static void answersMailOfAColleagueWhileAway(ProcessCluster cluster, NodeProcess node) throws Exception {
        String away = "away@example.org";
        cluster.addAccount(away);
        try (Jmap colleague = new Jmap(node, away);
                Jmap jmap = new Jmap(node)) {
            colleague.post("""
                    {"using":["urn:ietf:params:jmap:core","urn:ietf:params:jmap:vacationresponse"],"methodCalls":[
                    ["VacationResponse/set",{"accountId":"%s","update":{"singleton":{"isEnabled":true}}},"c"]]}
                    """.formatted(colleague.account()));
            String mailbox = jmap.call("Mailbox/get", "").at("/list/0/id").asText();
            String email = jmap.call("Email/set", """
                            "create":{"e":{"mailboxIds":{"%s":true},"from":[{"email":"%s"}],"to":[{"email":"%s"}]}}
                            """.formatted(mailbox, ProcessCluster.ADDRESS, away))
                    .at("/created/e/id")
                    .asText();

            JsonNode sent = jmap.call(
                    "EmailSubmission/set", "\"create\":{\"s\":{\"identityId\":\"i1\",\"emailId\":\"" + email + "\"}}");

            assertThat(sent.path("created")).as(sent.toString()).hasSize(1);
            await().atMost(SECONDS, TimeUnit.SECONDS)
                    .until(() -> jmap.call("Email/query", "").path("ids").size() == 2);
        }
    }

    private static void use(Mua program, Cache cache, JmapClient listener, String subject) throws Exception {
        BlockingQueue<StateChange> changes = new LinkedBlockingQueue<>();
        end(listener.monitorEvents(changes::add));
        end(program.refreshMailboxes());
        end(program.refreshIdentities());
        EmailQuery query = EmailQuery.of(
                EmailFilterCondition.builder().subject("\"" + subject + "\"").build(), true);
        end(program.query(query));

        end(program.send(mail(subject), cache.identity()));
        assertThat(changes.poll(SECONDS, TimeUnit.SECONDS)).isNotNull();
        end(program.query(query));
        assertThat(cache.emails())
                .hasSize(2)
                .allMatch(email -> email.getSubject().equals(subject));

        assertThat(end(program.archive(cache.emails()))).isTrue();
        end(program.refresh());
        assertThat(end(program.moveToTrash(cache.emails()))).isTrue();
        end(program.refresh());
        assertThat(end(program.emptyTrash())).isTrue();
        end(program.refresh());
        assertThat(cache.emails()).isEmpty();
    }

    private static <T> T end(ListenableFuture<T> future) throws Exception {
        return future.get(SECONDS, TimeUnit.SECONDS);
    }

    private static Email mail(String subject) {
        EmailAddress own = EmailAddress.builder()
                .email(ProcessCluster.ADDRESS)
                .name("Ledger")
                .build();
        return Email.builder()
                .from(own)
                .to(own)
                .subject(subject)
                .bodyValue("0", EmailBodyValue.builder().value("Grüße").build())
                .textBody(EmailBodyPart.builder().partId("0").type("text/plain").build())
                .build();
    }

    /** The library's HTTP client takes the JVM's authorities, once. */
    private static void trust(NodeProcess node, Path file) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (SSLSocket socket = (SSLSocket) AnyCertificate.context()
                .getSocketFactory()
                .createSocket("127.0.0.1", node.ports().jmap())) {
            trusted.setCertificateEntry("node", socket.getSession().getPeerCertificates()[0]);
        }
        try (OutputStream output = Files.newOutputStream(file)) {
            trusted.store(output, "secret".toCharArray());
        }
        System.setProperty("javax.net.ssl.trustStore", file.toString());
        System.setProperty("javax.net.ssl.trustStorePassword", "secret");
    }

    /** What the program keeps, in sight of the test. */
    private static final class Cache extends InMemoryCache {
        Collection<Email> emails() {
            return List.copyOf(emails.values());
        }

        Identity identity() {
            return identities.values().iterator().next();
        }
    }
}
