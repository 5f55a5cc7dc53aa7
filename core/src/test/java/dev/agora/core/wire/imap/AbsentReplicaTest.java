package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.ReplicatedMail;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.AbsentStore;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.wire.net.TlsContextSource;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session on a front end while no replica answers. */
final class AbsentReplicaTest {
    private static final String OLD = "* OK What this node shows may be old: ";
    private static final String NEW = "* OK This node is up to date again\r\n";

    private final AtomicLong skippedNanos = new AtomicLong();
    private SingleNodeMail node;
    private AbsentStore replica;
    private AccountId account;
    private Sessions sessions;
    private ImapServer server;
    private Socket socket;

    @BeforeEach
    void selectTheInbox(@TempDir Path folder) throws IOException {
        node = new SingleNodeMail(folder);
        account = ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
        replica = new AbsentStore(node.store);
        sessions = new Sessions(node.notifier);
        server = new ImapServer(
                new ImapSettings(Loopback.IMAP, "test", 1000),
                Loopback.services(
                        new ReplicatedMail(replica, node.writer, node.bodies, Optional::empty),
                        node.search,
                        (name, _) -> new LoginOutcome.Accepted(account, name, "first"),
                        sessions,
                        new Sources(
                                WallClock.system(),
                                () -> System.nanoTime() + skippedNanos.get(),
                                RandomSource.secure())),
                TlsContextSource.none());
        server.start();
        socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("imap").orElseThrow());
        socket.setSoTimeout(30_000);
        ask("a LOGIN anna secret\r\nb SELECT INBOX", "Selected\r\n");
    }

    @AfterEach
    void stop() throws IOException {
        socket.close();
        server.close();
        node.close();
    }

    /** To tell of a message takes two reads: of the changes, and of the mark of recent messages. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void tellsAnIdleSessionOfMailOnceTheReplicaIsBack(int answeredReads) throws IOException {
        ask("c IDLE", "+ idling\r\n");
        replica.leaveAfter(answeredReads);
        deliver();
        assertThat(readUntil("\r\n")).startsWith(OLD);

        replica.comeBack();

        assertThat(readUntil(NEW)).isEqualTo("* 1 EXISTS\r\n* 1 RECENT\r\n" + NEW);
        assertThat(ask("DONE", "\r\n")).startsWith("c OK");
    }

    @Test
    void fetchesNewMailForNotifyOnceTheReplicaIsBack() throws IOException {
        ask("c NOTIFY SET (SELECTED (MessageNew (UID) MessageExpunge))", "NOTIFY completed\r\n");
        replica.leaveAfter(2);
        deliver();
        assertThat(readUntil(OLD)).contains("* 1 EXISTS").doesNotContain("FETCH");

        replica.comeBack();

        assertThat(readUntil(NEW)).contains("* 1 FETCH (UID 1)").doesNotContain("EXISTS");
    }

    @Test
    void answersNoopAndIdleWhileTheReplicaIsAway() throws IOException {
        replica.leaveAfter(0);
        deliver();

        assertThat(ask("c NOOP\r\nd IDLE", "+ idling\r\n"))
                .contains("c OK NOOP completed; this node may lack the latest changes");
        replica.comeBack();

        assertThat(readUntil("EXISTS\r\n")).endsWith("* 1 EXISTS\r\n");
    }

    @Test
    void givesUpWithAReasonWhenTheReplicaStaysAway() throws IOException {
        try (LogLines log = new LogLines("dev.agora.core.wire")) {
            ask("c IDLE", "+ idling\r\n");
            replica.leaveAfter(0);
            deliver();
            readUntil(OLD);

            skippedNanos.set(Duration.ofMinutes(3).toNanos());

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .endsWith("* BYE [UNAVAILABLE] This node cannot reach the mail at the moment: try again\r\n");
            assertThat(log.with("INFO", "is closed", "no replica answers")).hasSize(1);
        }
    }

    @Test
    void forgetsASessionThatEndsWhileTheReplicaIsAway() throws IOException {
        replica.leaveAfter(0);

        socket.close();

        await().until(() -> sessions.count() == 0);
        assertThat(replica.failures()).isPositive();
    }

    private void deliver() {
        node.mail.append(
                account,
                node.inbox(account).id(),
                List.of(new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH)));
    }

    private String ask(String line, String end) throws IOException {
        socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
        return readUntil(end);
    }

    private String readUntil(String end) throws IOException {
        return Loopback.readUntil(socket.getInputStream(), end);
    }
}
