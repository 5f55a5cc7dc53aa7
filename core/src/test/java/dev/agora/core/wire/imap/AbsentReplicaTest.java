package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.ReplicatedMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.Authenticator;
import dev.agora.core.store.AbsentStore;
import dev.agora.core.wire.imap.execute.ImapServices;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session on a front end while no replica answers. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AbsentReplicaTest extends OneImapNode {
    private static final String OLD = "* OK What this node shows may be old: ";
    private static final String NEW = "* OK This node is up to date again\r\n";

    private final AtomicLong skippedNanos = new AtomicLong();

    @SuppressWarnings("NullAway.Init") // The fixture calls services() before each test.
    private AbsentStore replica;

    private Socket socket;

    @Override
    ImapServices services(Authenticator anna) {
        replica = new AbsentStore(node.store);
        return Loopback.services(
                new ReplicatedMail(replica, node.writer, node.bodies, Optional::empty),
                node.search,
                anna,
                sessions,
                new Sources(WallClock.system(), () -> System.nanoTime() + skippedNanos.get(), RandomSource.secure()));
    }

    @BeforeEach
    void selectTheInbox() throws IOException {
        socket = connect();
        ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "Selected\r\n");
    }

    @AfterEach
    void hangUp() throws IOException {
        socket.close();
    }

    /** To tell of a message takes two reads: of the changes, and of the mark of recent messages. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void tellsAnIdleSessionOfMailOnceTheReplicaIsBack(int answeredReads) throws IOException {
        ask(socket, "c IDLE", "+ idling\r\n");
        replica.leaveAfter(answeredReads);
        deliver();
        assertThat(readUntil(socket, "\r\n")).startsWith(OLD);

        replica.comeBack();

        assertThat(readUntil(socket, NEW)).isEqualTo("* 1 EXISTS\r\n* 1 RECENT\r\n" + NEW);
        assertThat(ask(socket, "DONE", "\r\n")).startsWith("c OK");
    }

    @Test
    void fetchesNewMailForNotifyOnceTheReplicaIsBack() throws IOException {
        ask(socket, "c NOTIFY SET (SELECTED (MessageNew (UID) MessageExpunge))", "NOTIFY completed\r\n");
        replica.leaveAfter(2);
        deliver();
        assertThat(readUntil(socket, OLD)).contains("* 1 EXISTS").doesNotContain("FETCH");

        replica.comeBack();

        assertThat(readUntil(socket, NEW)).contains("* 1 FETCH (UID 1)").doesNotContain("EXISTS");
    }

    @Test
    void answersNoopAndIdleWhileTheReplicaIsAway() throws IOException {
        replica.leaveAfter(0);
        deliver();

        assertThat(ask(socket, "c NOOP\r\nd IDLE", "+ idling\r\n"))
                .contains("c OK NOOP completed; this node may lack the latest changes");
        replica.comeBack();

        assertThat(readUntil(socket, "EXISTS\r\n")).endsWith("* 1 EXISTS\r\n");
    }

    /** Tries each read of the command as the first that fails. A client that gets no OK sends its message again. */
    @ParameterizedTest
    @ValueSource(strings = {"APPEND INBOX {1+}\r\nx", "COPY 1 INBOX", "APPEND INBOX {1+}\r\nx\r\nd STATUS Sent (SIZE)"})
    void acknowledgesEachMessageThatItStored(String command) throws IOException {
        deliver();
        for (int reads = 0; reads < 15; reads++) {
            replica.comeBack();
            long before = node.inbox(account).uidNext();
            try (Socket writer = connect()) {
                ask(writer, "a LOGIN anna secret\r\nb SELECT INBOX", "Selected\r\n");
                replica.leaveAfter(reads);

                send(writer, "c " + command + "\r\nz LOGOUT\r\n");

                String replies = new String(writer.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
                assertThat(replies.contains("c OK"))
                        .as("after %d reads: %s", reads, replies)
                        .isEqualTo(node.inbox(account).uidNext() > before);
            }
        }
    }

    @Test
    void keepsOwingAStatusOverANoop() throws IOException {
        ask(socket, "c UNSELECT\r\nd NOTIFY SET (PERSONAL (MessageNew MessageExpunge))", "NOTIFY completed\r\n");
        replica.leaveAfter(0);
        deliver();
        readUntil(socket, OLD);
        assertThat(ask(socket, "e NOOP", "latest changes\r\n")).doesNotContain(NEW);

        replica.comeBack();

        assertThat(readUntil(socket, NEW)).contains("* STATUS ");
    }

    @Test
    @Order(1) // The log has a line for each reason only once a minute.
    void givesUpWithAReasonWhenTheReplicaStaysAway() throws IOException {
        try (LogLines log = new LogLines("dev.agora.core.wire")) {
            ask(socket, "c IDLE", "+ idling\r\n");
            replica.leaveAfter(0);
            deliver();
            readUntil(socket, OLD);

            skippedNanos.set(Duration.ofMinutes(3).toNanos());

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .endsWith("* BYE [UNAVAILABLE] This node cannot reach the mail at the moment: try again\r\n");
            assertThat(log.with("INFO", "is closed", "no replica answers")).hasSize(1);
        }
    }

    @Test
    void forgetsASessionThatEndsWhileTheReplicaIsAway() throws IOException {
        deliver(); // A session that was the first to hear of a message reads the store as it ends.
        ask(socket, "c NOOP", "NOOP completed\r\n");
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
}
