package dev.agora.core.wire.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

/** What mail programs ask that know only an address. */
class ClientSetupTest {
    private final HttpServer server = new HttpServer(
            new ListenerConfig("setup", new HostPort("127.0.0.1", 0), false, "jmap.port", true),
            TlsContextSource.none(),
            new ClientSetup(Optional.of(URI.create("https://mail.example.org:8443")), 993, exchange -> {
                exchange.send(404, Map.of(), new byte[0]);
                return HttpBody.IGNORED;
            }),
            ProtocolWatch.none(),
            Sources.system());
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private HttpRequest.Builder to(String place) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.boundPort().orElseThrow() + place));
    }

    private Document answer(HttpRequest.Builder request) throws Exception {
        byte[] body = client.send(request.build(), BodyHandlers.ofByteArray()).body();
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new ByteArrayInputStream(body));
    }

    private static String text(Document document, String element, int number) {
        return document.getElementsByTagName(element).item(number).getTextContent();
    }

    @Test
    void thunderbirdLearnsWhereMailIsReadAndSent() throws Exception {
        Document found = answer(to("/.well-known/autoconfig/mail/config-v1.1.xml?emailaddress=ada%40example.org"));

        assertThat(text(found, "domain", 0)).isEqualTo("example.org");
        assertThat(text(found, "hostname", 0)).isEqualTo("mail.example.org");
        assertThat(text(found, "port", 0)).isEqualTo("993");
        assertThat(text(found, "port", 1)).isEqualTo("465");
        assertThat(text(found, "username", 0)).isEqualTo("%EMAILADDRESS%");
    }

    @Test
    void outlookLearnsTheSameAndWhatItSendsIsNoMarkupOfTheAnswer() throws Exception {
        Document found = answer(
                to("/Autodiscover/Autodiscover.xml")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "<Autodiscover><Request><EMailAddress>a&amp;&apos;b\"{HOST}@example.org</EMailAddress></Request></Autodiscover>")));

        assertThat(text(found, "Server", 0)).isEqualTo("mail.example.org");
        assertThat(text(found, "Port", 1)).isEqualTo("465");
        assertThat(text(found, "LoginName", 0)).isEqualTo("a&'b\"{HOST}@example.org");
    }

    @Test
    void allElseGoesOn() throws Exception {
        assertThat(client.send(to("/.well-known/jmap").build(), BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void repeatsOnlyTheBeginningOfALongAddress() throws Exception {
        Document found = answer(to("/mail/config-v1.1.xml?emailaddress=a@" + "x".repeat(5000)));

        assertThat(text(found, "domain", 0)).hasSize(320);
    }
}
