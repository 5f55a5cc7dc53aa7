package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.imap.execute.ImapServices;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What IMAP holds against an address, over real sockets. */
final class ProtocolWatchTest {
    private final List<InetAddress> broken = new CopyOnWriteArrayList<>();
    private volatile Optional<String> isolation = Optional.empty();

    @TempDir
    private Path folder = Path.of("");

    private SingleNodeMail node;
    private ImapServer server;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(folder);
        server = new ImapServer(
                new ImapSettings(Loopback.IMAP, "test", 1_000_000),
                new ImapServices(
                        node.mail,
                        node.search,
                        (name, password) -> password.equals("secret")
                                ? new LoginOutcome.Accepted(new AccountId(1), name, "first")
                                : new LoginOutcome.Denied(),
                        new Sessions(node.notifier),
                        broken::add,
                        () -> isolation,
                        false,
                        Sources.system()),
                TlsContextSource.none());
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
        node.close();
    }

    @Test
    void eachLineBeforeLoginThatIsNoCommandCounts() throws IOException {
        talk("GET / HTTP/1.1\r\nHost: example.org\r\n\r\nz LOGOUT\r\n");

        assertThat(broken).hasSize(3).allMatch(InetAddress::isLoopbackAddress);
    }

    @Test
    void lineThatIsTooLongCounts() throws IOException {
        talk("a LOGIN " + "x".repeat(100_000) + "\r\nz LOGOUT\r\n");

        assertThat(broken).hasSize(1);
    }

    @Test
    void cancelledLoginAndWrongMomentAndWrongPasswordDoNotCount() throws IOException {
        talk("a AUTHENTICATE PLAIN\r\n*\r\nb SELECT INBOX\r\nc LOGIN anna wrong\r\nd STARTTLS\r\nz LOGOUT\r\n");

        assertThat(broken).isEmpty();
    }

    @Test
    void faultOfAClientThatLoggedInDoesNotCountUntilItIsCutForIt() throws IOException {
        talk("a LOGIN anna secret\r\n" + "b NONSENSE\r\n".repeat(19) + "z LOGOUT\r\n");
        assertThat(broken).isEmpty();

        String answers = talk("a LOGIN anna secret\r\n" + "b NONSENSE\r\n".repeat(120));

        assertThat(answers).contains("BYE Too many bad commands");
        assertThat(broken).hasSize(1);
    }

    @Test
    void isolatedNodeThatShallNotServeReadsRefusesThem() throws IOException {
        isolation = Optional.of("no majority of the voters is in sight");

        String answers = talk("a LOGIN anna secret\r\nb SELECT INBOX\r\nc LIST \"\" *\r\nd NOOP\r\nz LOGOUT\r\n");

        assertThat(answers)
                .contains("a OK", "b NO [UNAVAILABLE]", "c NO [UNAVAILABLE]", "d OK", "z OK")
                .doesNotContain("* LIST");
        assertThat(broken).isEmpty();
    }

    private String talk(String lines) throws IOException {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("imap").orElseThrow())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(lines.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
