package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.ImapConfig;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.CommandPlaces;
import dev.agora.core.runtime.Places;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a session keeps is bounded, however many mailboxes and messages its user makes. */
final class SessionRoomTest {
    private final Room kept = Room.ofUsers(100_000);

    private final Places own = new Places(Shared.COMMANDS_AT_ONCE);
    private final Shared shared =
            new Shared(Room.STRANGERS, Room.USERS, kept, new CommandPlaces(own, Shared.COMMANDS_AT_ONCE));
    private SingleNodeMail node;
    private ImapServer server;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.write(new Command.CreateAccount("anna", "hash"));
        server = new ImapServer(
                Loopback.imap(1000, ImapConfig.LOGIN_LIMIT),
                Loopback.services(
                        node.mail,
                        node.search,
                        (name, _) -> new LoginOutcome.Accepted(new AccountId(1), name, "first"),
                        new Sessions(node.notifier),
                        Sources.system()),
                TlsContextSource.none(),
                shared);
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
        node.close();
    }

    @Test
    void endsNotifyWhenTheMailboxesOutgrowTheirRoom() throws IOException {
        String notify = " NOTIFY SET (personal (MailboxName))\r\n";

        String transcript;
        try (Socket socket = connect()) {
            send(
                    socket,
                    "a LOGIN anna secret\r\nb" + notify + "c CREATE " + "x".repeat(900) + "/x".repeat(30) + "\r\n");
            transcript = Loopback.readUntil(socket.getInputStream(), "* OK [NOTIFICATIONOVERFLOW]");
            send(socket, "f" + notify + "g NOTIFY SET (selected (MessageNew MessageExpunge))\r\nh LOGOUT\r\n");
            transcript += Loopback.readUntil(socket.getInputStream(), "h OK");
        }

        assertThat(transcript)
                .containsSubsequence("b OK", "* OK [NOTIFICATIONOVERFLOW]", "f NO [NOTIFICATIONOVERFLOW]", "g OK")
                .doesNotContain("* LIST");
        assertThat(kept.taken()).isZero();
    }

    @Test
    void goesOnNotifyingWhileOthersFillTheRoom() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb NOTIFY SET (personal (MessageNew MessageExpunge))\r\n");
            var _ = Loopback.readUntil(socket.getInputStream(), "b OK");
            var _ = kept.of(new AccountId(1)).take(100_000);

            node.fill(new AccountId(1), 1, _ -> "Subject: news\r\n\r\n");

            assertThat(Loopback.readUntil(socket.getInputStream(), "* STATUS")).doesNotContain("OVERFLOW");
        }
    }

    @Test
    void countsTheNamesThatNotifyKeeps() throws IOException {
        String fields = " NOTIFY SET (selected (MessageNew (BODY.PEEK[HEADER.FIELDS (%sto)]) MessageExpunge))\r\n";
        String mailboxes = (" (mailboxes (" + "a ".repeat(255) + "b) (MailboxName))").repeat(16);

        String transcript = talk("b" + fields.formatted("a ".repeat(2_000)) + "c NOTIFY SET" + mailboxes + "\r\nd"
                + fields.formatted("from "));

        assertThat(transcript)
                .containsSubsequence("b NO [NOTIFICATIONOVERFLOW]", "c NO [NOTIFICATIONOVERFLOW]", "d OK");
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> kept.taken() == 0);
    }

    @Test
    void keepsNoMoreKeywordsThanHaveRoom() throws IOException {
        String appends = IntStream.range(0, 3)
                .mapToObj(message -> IntStream.range(0, 100)
                        .mapToObj(number -> "k".repeat(240) + message + "-" + number)
                        .collect(Collectors.joining(" ", "b APPEND INBOX (", ") {1+}\r\nx\r\n")))
                .collect(Collectors.joining());

        String transcript = talk(appends + "c SELECT INBOX\r\nd FETCH 1:3 FLAGS\r\n");

        assertThat(transcript
                        .lines()
                        .filter(line -> line.startsWith("* FLAGS "))
                        .mapToInt(String::length)
                        .max()
                        .orElseThrow())
                .isBetween(25_000, 50_000);
        assertThat(transcript).contains("k2-99", "d OK");
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> kept.taken() == 0);
    }

    @Test
    void refusesToSortOrThreadMoreMessagesThanHaveRoom() throws IOException {
        String transcript = talk(
                "b APPEND INBOX {3+}\r\n\r\nx\r\nc SELECT INBOX\r\n" + "d COPY 1:* INBOX\r\n".repeat(14)
                        + "e SORT (DATE) UTF-8 ALL\r\nf THREAD REFERENCES UTF-8 ALL\r\ng SORT (REVERSE SUBJECT) UTF-8 1:3\r\n");

        assertThat(transcript.substring(transcript.indexOf("* 16384")))
                .containsSubsequence("* 16384 EXISTS", "e NO [LIMIT]", "f NO [LIMIT]", "* SORT 1 2 3\r\ng OK");
        assertThat(kept.taken()).isZero();
    }

    @Test
    void refusesToListMoreMailboxesThanHaveRoom() throws IOException {
        String creations = IntStream.range(0, 6)
                .mapToObj(tree -> "b CREATE " + tree + "x".repeat(900) + "/x".repeat(30) + "\r\n")
                .collect(Collectors.joining());

        String transcript = talk("c LIST \"\" *\r\n" + creations + "d LIST \"\" *\r\n");

        assertThat(transcript).containsSubsequence("c OK", "d NO [LIMIT]");
        assertThat(kept.taken()).isZero();
    }

    @Test
    void fetchesForNotifyInAPlaceOfItsAccount() throws IOException {
        Semaphore places = own.of(new AccountId(1));
        try (Socket socket = connect()) {
            send(
                    socket,
                    "a LOGIN anna secret\r\nb SELECT INBOX\r\nc NOTIFY SET (selected (MessageNew (ENVELOPE) MessageExpunge))\r\n");
            var _ = Loopback.readUntil(socket.getInputStream(), "c OK");
            places.acquireUninterruptibly(Shared.COMMANDS_AT_ONCE);

            node.fill(new AccountId(1), 1, _ -> "Subject: news\r\n\r\n");

            Awaitility.await().atMost(Duration.ofSeconds(30)).until(places::hasQueuedThreads);
            places.release(Shared.COMMANDS_AT_ONCE);
            assertThat(Loopback.readUntil(socket.getInputStream(), "news")).contains("ENVELOPE");
        }
    }

    @Test
    void endsASessionWhoseChangedKeywordsHaveNoRoom() throws IOException {
        String keywords = IntStream.range(0, 100)
                .mapToObj(number -> "k".repeat(240) + number)
                .collect(Collectors.joining(" "));
        node.fill(new AccountId(1), 20, number -> "\r\n" + number);
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb SELECT INBOX\r\nc IDLE\r\n");
            Loopback.readUntil(socket.getInputStream(), "+ idling");

            talk("b SELECT INBOX\r\nc STORE 1:* FLAGS.SILENT (" + keywords + ")\r\n");

            assertThat(Loopback.readUntil(socket.getInputStream(), "* BYE [LIMIT]"))
                    .doesNotContain("FETCH");
        }
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> kept.taken() == 0);
    }

    @Test
    void searchesOnWithoutRoomForItsHits() throws IOException {
        node.fill(new AccountId(1), 1_000, number -> "\r\n" + "x".repeat(number == 7 ? 30 : 29));
        String keys = IntStream.rangeClosed(1, 30)
                .mapToObj(length -> " BODY " + "x".repeat(length))
                .collect(Collectors.joining());

        assertThat(talk("b SELECT INBOX\r\nc SEARCH" + keys + "\r\n")).contains("* SEARCH 8\r\nc OK");
        assertThat(kept.taken()).isZero();
    }

    /** RFC 9051 §6.4.4.1: a command behind the search must not act on the result of an earlier one. */
    @Test
    void forgetsTheSavedResultWhenASearchHasNoRoom() throws IOException {
        node.fill(new AccountId(1), 1, _ -> "\r\n" + "some words\r\n".repeat(30_000));

        String transcript = talk("""
                b SELECT INBOX\r
                c SEARCH RETURN (SAVE) ALL\r
                d SEARCH RETURN (SAVE) OR BODY ! BODY ?\r
                e STORE $ +FLAGS (\\Deleted)\r
                """);

        assertThat(transcript).containsSubsequence("d NO [LIMIT]", "e OK").doesNotContain("* 1 FETCH");
    }

    @Test
    void keepsNoLongNameOfAStranger() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a AUTHENTICATE LOGIN " + "eHh4".repeat(400) + "\r\n");

            assertThat(Loopback.readUntil(socket.getInputStream(), "1024 characters"))
                    .contains("a BAD");
        }
    }

    @Test
    void givesEachMessageWhenManyKeywordsEndAPortionEarly() throws IOException {
        String keywords =
                IntStream.range(0, 100).mapToObj(number -> "k" + number).collect(Collectors.joining(" "));
        node.fill(new AccountId(1), 70, number -> "\r\n" + number);
        talk("b SELECT INBOX\r\nc STORE 1:* FLAGS.SILENT (" + keywords + ")\r\n");

        assertThat(talk("b SELECT INBOX\r\nc FETCH 1:* INTERNALDATE\r\n")
                        .lines()
                        .filter(line -> line.contains("INTERNALDATE")))
                .hasSize(70)
                .doesNotHaveDuplicates();
    }

    private String talk(String commands) throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\n" + commands + "z LOGOUT\r\n");
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("imap").orElseThrow());
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }
}
