package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.ReplicatedMail;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import dev.agora.core.notify.Feed;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** IMAP over real sockets and a store on disk. */
final class ImapTranscriptTest {
    private static final Pattern SPOKEN = Pattern.compile("([CS])(\\d?)([:~]) (.*)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    @TempDir
    private Path folder = Path.of("");

    private SingleNodeMail node;
    private AccountId account;
    private ImapServer server;

    @BeforeEach
    void start() {
        start(new SingleNodeMail(folder));
    }

    /** Starts anew, with a node that gives up its waits sooner. */
    private void startImpatient() {
        stop();
        start(new SingleNodeMail(folder.resolve("impatient"), Duration.ofSeconds(1)));
    }

    private void start(SingleNodeMail made) {
        node = made;
        node.useLatestFormat();
        account = ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
        node.write(new Command.SetQuota("anna", 10_240));
        server = new ImapServer(
                new ImapSettings(Loopback.IMAP, "test", 1_000_000),
                Loopback.services(
                        node.mail,
                        node.search,
                        (name, password) -> password.equals("secret")
                                ? new LoginOutcome.Accepted(account, name, "first")
                                : new LoginOutcome.Denied(),
                        new Sessions(node.notifier),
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
    void servesAnOrdinarySession() throws IOException {
        String message = "Subject: hello\r\n\r\n" + "x".repeat(9_329);
        String transcript =
                talk("a LOGIN anna secret\r\nb CREATE Done\r\nc APPEND INBOX {" + message.length() + "+}\r\n"
                        + message
                        + "\r\nd SELECT INBOX\r\ne FETCH 1 (FLAGS RFC822.SIZE BODY[])\r\nf STORE 1 +FLAGS (\\Flagged)\r\n"
                        + "g SEARCH SUBJECT hello\r\nh MOVE 1 Done\r\ni SELECT Done\r\nj STORE 1 +FLAGS.SILENT (\\Deleted)\r\n"
                        + "k EXPUNGE\r\nl LIST \"\" *\r\nm STATUS INBOX (MESSAGES)\r\nn LOGOUT\r\n");

        assertThat(transcript)
                .contains("a OK", "b OK", "c OK [APPENDUID ", "* 1 EXISTS", "d OK", message, "\\Seen", "e OK")
                .contains("f OK", "* SEARCH 1\r\n", " 1 1] Moved", "* 1 EXPUNGE", "h OK", "j OK", "k OK")
                .contains("* STATUS \"INBOX\" (MESSAGES 0)", "l OK", "n OK");
    }

    /** An election may take longer than anybody waits, and nobody has called the node cut off when the command begins. */
    @Test
    void saysThatAMailboxMayBeOldWhereTheOthersDoNotConfirmIt() throws IOException {
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no leader");

        String transcript = talk("a LOGIN anna secret\r\nb SELECT INBOX\r\nc LOGOUT\r\n");

        assertThat(transcript)
                .containsSubsequence("* OK What this node shows may be old: ", "* 0 EXISTS", "b OK [READ-WRITE]");
    }

    @Test
    void showsNothingOldWhileItIsBehindTheOthers() throws IOException {
        startImpatient();
        node.log.unapplied = 1;

        String transcript = talk("a LOGIN anna secret\r\nb SELECT INBOX\r\nc LIST \"\" *\r\nd LOGOUT\r\n");

        assertThat(transcript)
                .contains("b NO [UNAVAILABLE] this node is behind", "c NO [UNAVAILABLE] this node is behind")
                .doesNotContain("EXISTS", "* LIST");
    }

    @Test
    void refusesToBeginNotifyWithAnOldStatus() throws IOException {
        startImpatient();
        node.log.unapplied = 1;

        String transcript = talk(
                "a LOGIN anna secret\r\nb NOTIFY SET STATUS (personal (MessageNew MessageExpunge))\r\nc LOGOUT\r\n");

        assertThat(transcript)
                .contains("b NO [UNAVAILABLE] this node is behind")
                .doesNotContain("* STATUS");
    }

    @Test
    void showsNoClientLessThanItHasWritten() throws IOException {
        startImpatient();
        try (RocksStore leader = RocksStore.open(folder.resolve("leader"), (_, _, _) -> {});
                Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX\r\n");
            readUntil(socket, "c OK");
            node.log.leaveBehind(leader);

            send(socket, "d STORE 1 +FLAGS.SILENT (\\Seen)\r\ne SEARCH UNSEEN\r\nf SELECT Sent\r\ng EXPUNGE\r\n");

            assertThat(readUntil(socket, "f NO [UNAVAILABLE]"))
                    .contains("d OK", "e NO [UNAVAILABLE] this node is behind", "* OK [CLOSED]");
            assertThat(readUntil(socket, "first\r\n")).contains("g BAD Select a mailbox first");
        }
    }

    /** ADR 59. */
    @Test
    void showsNoOldFlagsInReplyToAChangeThatItLacks() throws IOException {
        startImpatient();
        try (RocksStore leader = RocksStore.open(folder.resolve("leader"), (_, _, _) -> {});
                Socket storing = connect();
                Socket fetching = connect()) {
            send(storing, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX\r\n");
            readUntil(storing, "Selected\r\n");
            awaitAnnounced();
            send(fetching, "a LOGIN anna secret\r\nc SELECT INBOX\r\n");
            readUntil(fetching, "Selected\r\n");
            node.log.leaveBehind(leader);

            send(storing, "d STORE 1 +FLAGS (\\Flagged)\r\n");
            send(fetching, "d FETCH 1 BODY[]\r\ne FETCH 1 FLAGS\r\nf LOGOUT\r\n");

            assertThat(readUntil(storing, "completed\r\n"))
                    .isEqualTo(
                            "* OK This node lacks the change as yet, and tells the flags later\r\nd OK STORE completed\r\n");
            assertThat(readUntil(fetching, "f OK"))
                    .contains("d OK", "e NO [UNAVAILABLE] this node is behind")
                    .doesNotContain("FLAGS");
        }
    }

    @Test
    void catchesUpInASelectedMailboxOnlyWithAChangeThatItHeardOf() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc EXAMINE INBOX\r\n");
            readUntil(socket, "Examined\r\n");
            flagElsewhere();
            send(socket, "d SEARCH FLAGGED\r\n");
            assertThat(readUntil(socket, "completed\r\n")).startsWith("* SEARCH\r\n");

            hearOfAChange();
            send(socket, "e SEARCH FLAGGED\r\n");

            assertThat(readUntil(socket, "completed\r\n"))
                    .startsWith("* 1 FETCH (FLAGS (\\Flagged \\Recent))\r\n* SEARCH 1\r\n");
        }
    }

    @Test
    void refusesToReadASelectedMailboxWhileItIsBehind() throws IOException {
        startImpatient();
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc EXAMINE INBOX\r\n");
            readUntil(socket, "Examined\r\n");
            send(socket, "s SEARCH RETURN (SAVE) ALL\r\n");
            readUntil(socket, "completed\r\n");
            node.log.unapplied = 1;
            hearOfAChange();

            send(socket, "d SEARCH RETURN (SAVE) ALL\r\n");
            assertThat(readUntil(socket, "\r\n")).startsWith("d NO [UNAVAILABLE] this node is behind");

            // The cluster confirms that nothing is missing, so the same position is not asked about again.
            node.log.unapplied = 0;
            send(socket, "e FETCH 1 FLAGS\r\n");
            readUntil(socket, "e OK");
            node.log.unapplied = 1;
            send(socket, "f FETCH $ FLAGS\r\ng LOGOUT\r\n");
            assertThat(readUntil(socket, "g OK")).contains("f OK").doesNotContain("FLAGS");
        }
    }

    /** The bus brings a position of the account that this replica has not applied. */
    private void hearOfAChange() {
        Position next = new Position(node.mail.position(account).value() + 1);
        node.notifier.advance(account, Set.of(ChangeType.EMAIL), next, Feed.BUS);
    }

    /** A mail program has several connections, and a balancer gives them to different nodes. */
    @ParameterizedTest
    @ValueSource(strings = {"NOOP", "CHECK"})
    void aPollShowsWhatAnotherNodeHasAcknowledged(String poll) throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc EXAMINE INBOX\r\n");
            readUntil(socket, "Examined\r\n");
            flagElsewhere();

            send(socket, "d " + poll + "\r\n");

            assertThat(readUntil(socket, "completed\r\n"))
                    .isEqualTo("* 1 FETCH (FLAGS (\\Flagged \\Recent))\r\nd OK " + poll + " completed\r\n");
        }
    }

    @Test
    void aPollSaysWhenTheNodeIsBehind() throws IOException {
        startImpatient();
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb SELECT INBOX\r\n");
            readUntil(socket, "b OK");
            node.log.unapplied = 1;

            send(socket, "c NOOP\r\nd LOGOUT\r\n");

            assertThat(readUntil(socket, "d OK"))
                    .contains("c OK NOOP completed; this node may lack the latest changes");
        }
    }

    @Test
    void otherNodesHearAtOnceThatASessionHasSelectedTheRecentMessages() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX\r\n");

            assertThat(readUntil(socket, "c OK")).contains("* 1 RECENT");
            awaitAnnounced();
        }
    }

    /** Waits until the first message is not recent on another node. */
    private void awaitAnnounced() {
        MailService other = new ReplicatedMail(node.store, node.writer, node.bodies, Optional::empty);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> other.firstRecent(account, node.inbox(account).id()) == 2);
    }

    /** A suite that tries the grammar sends many mistakes, and good commands between them. */
    @Test
    void forgivesMistakesBeforeAGoodCommand() throws IOException {
        String mistakes = "b FETCH\r\n".repeat(60);

        String transcript = talk("a LOGIN anna secret\r\n" + mistakes + "c NOOP\r\n" + mistakes + "d LOGOUT\r\n");

        assertThat(transcript).contains("c OK", "d OK").doesNotContain("Too many");
    }

    @Test
    void tellsAnIdlingSessionAtOnce() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb SELECT INBOX\r\nc IDLE\r\n");
            readUntil(socket, "+ idling\r\n");

            node.mail.append(
                    account,
                    node.inbox(account).id(),
                    List.of(new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH)));

            assertThat(readUntil(socket, "EXISTS\r\n")).contains("* 1 EXISTS");
            send(socket, "DONE\r\n");
            assertThat(readUntil(socket, "completed\r\n")).contains("c OK IDLE");
        }
    }

    /** RFC 9051 §6.4.6: the client's own change, which is silent, must not hide one that it has not heard of. */
    @Test
    void tellsWhatAnotherClientDidToAMessageJustBeforeASilentChange() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX\r\nd NOOP\r\n");
            readUntil(socket, "d OK NOOP completed\r\n");
            awaitAnnounced();
            flagElsewhere();

            send(socket, "e STORE 1 +FLAGS.SILENT (\\Seen)\r\nf STORE 1 +FLAGS.SILENT (\\Draft)\r\n");

            assertThat(readUntil(socket, "f OK STORE completed\r\n"))
                    .isEqualTo(
                            "* 1 FETCH (FLAGS (\\Flagged \\Seen \\Recent))\r\ne OK STORE completed\r\nf OK STORE completed\r\n");
        }
    }

    /** Another node flags the first message; this one has not applied that yet. */
    private void flagElsewhere() {
        node.log.others.add(entry(new Command.ChangeMessages(
                account,
                node.inbox(account).id(),
                UidSet.range(1, 1),
                new Command.Change.SetFlags(Command.FlagMode.ADD, List.of("\\Flagged"), Optional.empty()))));
    }

    private static byte[] entry(Command command) {
        Operation operation = new Operation(RandomSource.secure().operationId(), Instant.EPOCH, command);
        return CommandCodec.encode(new Entry(Instant.EPOCH, List.of(operation)));
    }

    /** RFC 4978; after IDLE, when the server gave its memory back, the client reads on. */
    @Test
    void packsWhatIsSentInBothDirections() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "a LOGIN anna secret\r\nb COMPRESS DEFLATE\r\n");
            readUntil(socket, "b OK DEFLATE begins\r\n");
            OutputStream packed = new DeflaterOutputStream(
                    socket.getOutputStream(), new Deflater(Deflater.DEFAULT_COMPRESSION, true), true);
            InputStream unpacked = new InflaterInputStream(socket.getInputStream(), new Inflater(true));
            String message = "Subject: packed\r\n\r\n" + "abcdefgh".repeat(1_000);

            send(
                    packed,
                    "c APPEND INBOX {" + message.length() + "+}\r\n" + message + "\r\nd SELECT INBOX\r\ne IDLE\r\n");
            Loopback.readUntil(unpacked, "+ idling\r\n");
            send(packed, "DONE\r\nf FETCH 1 BODY[]\r\ng COMPRESS DEFLATE\r\n");

            assertThat(Loopback.readUntil(unpacked, "g NO [COMPRESSIONACTIVE]")).contains("e OK", message, "f OK");
        }
    }

    /**
     * Each file of {@code imap/} is a conversation: {@code C: } is sent, {@code S: } is the exact reply, {@code S~ } an expression it matches. {@code C2: }
     * and {@code S2: } are those of a second client.
     */
    @TestFactory
    Stream<DynamicTest> answersAsEachTranscriptSays() throws IOException, URISyntaxException {
        URL folder = Objects.requireNonNull(ImapTranscriptTest.class.getResource("/imap"), "transcripts");
        try (Stream<Path> files = Files.list(Path.of(folder.toURI()))) {
            List<Path> transcripts = files.sorted().toList();
            assertThat(transcripts).isNotEmpty();
            return transcripts.stream()
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> replayAnew(file)));
        }
    }

    /** Each conversation has a server and mail of its own. */
    private void replayAnew(Path file) throws IOException {
        ImapTranscriptTest own = new ImapTranscriptTest();
        own.start(new SingleNodeMail(folder.resolve(file.getFileName())));
        try {
            own.replay(file);
        } finally {
            own.stop();
        }
    }

    /** What an expression caught as a named group stands for <code>${name}</code> later on. */
    private void replay(Path file) throws IOException {
        Map<String, String> caught = new HashMap<>();
        Map<String, Socket> clients = new HashMap<>();
        try {
            int number = 0;
            for (String written : Files.readAllLines(file)) {
                number++;
                String line = VARIABLE.matcher(written)
                        .replaceAll(name -> Matcher.quoteReplacement(caught.getOrDefault(name.group(1), name.group())));
                Matcher spoken = SPOKEN.matcher(line);
                if (!spoken.matches()) {
                    assertThat(line).matches("(#.*)?");
                    continue;
                }
                if (!clients.containsKey(spoken.group(2))) {
                    clients.put(spoken.group(2), connect());
                }
                Socket client = clients.get(spoken.group(2));
                if (spoken.group(1).equals("C")) {
                    send(client, spoken.group(4) + "\r\n");
                } else {
                    String place = file.getFileName() + " line " + number;
                    compare(place, spoken, readUntil(client, "\r\n").strip(), caught);
                }
            }
        } finally {
            for (Socket client : clients.values()) {
                client.close();
            }
        }
    }

    private static void compare(String place, Matcher spoken, String reply, Map<String, String> caught) {
        String expected = spoken.group(4);
        if (spoken.group(3).equals("~")) {
            Matcher matcher = Pattern.compile(expected).matcher(reply);
            assertThat(matcher.matches()).as("%s: %s", place, reply).isTrue();
            matcher.namedGroups().keySet().forEach(name -> caught.put(name, matcher.group(name)));
        } else {
            assertThat(reply).as(place).isEqualTo(expected);
        }
    }

    @Test
    void stopsRepeatingTheKeywordsOfAMailboxThatHasVeryMany() throws IOException {
        StringBuilder commands =
                new StringBuilder("a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX\r\n");
        for (int round = 0; round < 10; round++) {
            String prefix = "k" + round + "-";
            commands.append(IntStream.range(0, 100)
                    .mapToObj(number -> prefix + number)
                    .collect(Collectors.joining(" ", "d STORE 1 FLAGS (", ")\r\n")));
        }

        String transcript = talk(commands + "e LOGOUT\r\n");

        assertThat(transcript.lines().filter(line -> line.startsWith("* FLAGS ")))
                .hasSize(4);
        assertThat(transcript).contains("k9-99");
    }

    @Test
    void refusesGarbageAndAnEndlessLiteral() throws IOException {
        String transcript = talk("a LOGIN {4294967296}\r\n" + "garbage\r\n".repeat(30));

        assertThat(transcript).contains("a BAD Literal too large", "* BYE Too many bad commands");
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("imap").orElseThrow());
        socket.setSoTimeout(30_000);
        return socket;
    }

    private String talk(String text) throws IOException {
        try (Socket socket = connect()) {
            send(socket, text);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void send(Socket socket, String text) throws IOException {
        send(socket.getOutputStream(), text);
    }

    private static void send(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    private static String readUntil(Socket socket, String end) throws IOException {
        return Loopback.readUntil(socket.getInputStream(), end);
    }
}
