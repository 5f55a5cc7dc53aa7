package dev.agora.core.wire.lmtp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.LmtpConfig;
import dev.agora.core.config.PortSetting;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wire.net.TestTls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** LMTP over a real socket. */
final class LmtpTranscriptTest {
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final List<String> traces = new CopyOnWriteArrayList<>();
    private volatile Instant now = Instant.parse("2026-06-01T09:00:00Z");
    private final LmtpServer server = new LmtpServer(
            new LmtpConfig(new PortSetting(0, true), "127.0.0.1", List.of(), 20_000, false),
            "test",
            new Keeping(),
            TestTls.server(),
            new Sources(() -> now, Ticker.system(), RandomSource.secure()));

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    @SuppressWarnings("StringConcatToTextBlock") // the line ends are the point
    void deliversTwoTransactionsWithoutRsetAndRemovesDotStuffing() throws IOException {
        String transcript = talk("LHLO me\r\nMAIL FROM:<a@b>\r\nRCPT TO:<anna@x>\r\n" + "RCPT TO:<nobody@x>\r\nDATA\r\n"
                + "A: b\r\n\r\n..one\r\nlone\n.\nend\r\n.\r\n"
                + "MAIL FROM:<>\r\nRCPT TO:<anna@x>\r\nRCPT TO:<ben@x>\r\nBDAT 3\r\nabcBDAT 2 LAST\r\ndeQUIT\r\n");

        assertThat(messages).containsExactly("A: b\r\n\r\n.one\r\nlone\n.\nend\r\n", "abcde");
        assertThat(transcript.lines().map(line -> line.substring(0, 4)).filter(line -> !line.startsWith("250-")))
                .containsExactly(
                        "220 ", "250 ", "250 ", "250 ", "550 ", "354 ", "250 ", "250 ", "250 ", "250 ", "250 ", "250 ",
                        "250 ", "221 ");
    }

    @Test
    void refusesWhatIsTooLongOrTooLargeAndGoesOn() throws IOException {
        String transcript = talk("X".repeat(10_000_000) + "\r\nEHLO me\r\nLHLO me\r\nMAIL FROM:<a@b> SIZE=20001\r\n"
                + "MAIL FROM:<a@b>\r\nRCPT TO:<anna@x>\r\nDATA\r\n" + "y".repeat(20_001) + "\r\n.\r\nQUIT\r\n");

        assertThat(transcript)
                .contains("500 5.5.2 Line too long", "500 5.5.1 This is LMTP", "\n552 5.3.4", "354 ", "221 ");
        assertThat(messages).isEmpty();
    }

    @Test
    void takesNoMailFromTheBodyOfAnHttpRequest() throws IOException {
        String transcript = talk("""
                POST / HTTP/1.1\r
                Host: localhost:24\r
                \r
                LHLO me\r
                MAIL FROM:<a@b>\r
                RCPT TO:<anna@x>\r
                DATA\r
                forged\r
                .\r
                QUIT\r
                """);

        assertThat(transcript).endsWith("This is LMTP, not HTTP\r\n");
        assertThat(messages).isEmpty();
    }

    /** RFC 2033 §4.1; ADR 138. */
    @Test
    void defersAnMtaThatSpeaksSmtpAndTellsTheOperator() throws IOException {
        assertThat(talk("HELO me\r\nEHLO me\r\nQUIT\r\n").lines().map(line -> line.substring(0, 3)))
                .containsExactly("220", "500", "500", "221");
        assertThat(server.trouble()).isEmpty();

        assertThat(talk("EHLO me\r\nHELO me\r\nQUIT\r\n").lines().map(line -> line.substring(0, 3)))
                .containsExactly("220", "500", "451", "221");
        assertThat(server.trouble().orElse("")).contains("127.0.0.1 speaks SMTP", "lmtp:");
    }

    @Test
    @SuppressWarnings("StringConcatToTextBlock") // the line ends are the point
    void passesOverTheParametersThatMtasSendUnasked() throws IOException {
        String transcript = talk("LHLO me\r\nMAIL FROM:<a@b> AUTH=ann\r\nRCPT TO:<anna@x> ORCPT=rfc822;info@x\r\n"
                + "RCPT TO:<ben@x> NOTIFY=SUCCESS\r\nQUIT\r\n");

        assertThat(transcript).containsSubsequence("250 2.1.0", "250 2.1.5", "555 5.5.4");
    }

    /** RFC 6531 §3.4, RFC 5321 §4.5.3.1.3. */
    @Test
    void takesAnAddressInUtf8AndRefusesAnEndlessOne() throws IOException {
        String transcript = talk("LHLO me\r\nMAIL FROM:<jö@b> SMTPUTF8\r\nRCPT TO:<anna+" + "€".repeat(200)
                + "@x>\r\nRCPT TO:<änne@x>\r\nBDAT 2 LAST\r\näQUIT\r\n");

        assertThat(transcript).containsSubsequence("SMTPUTF8", "501 5.1.3", "250 2.1.5", "250 2.0.0 Delivered");
        assertThat(messages).containsExactly("ä");
    }

    /** RFC 3207 §4.2: else whoever sits between could put commands into the protected session. */
    @Test
    void dropsWhatCameInTheClearBehindStartTls() throws IOException {
        try (Socket plain =
                new Socket(InetAddress.getLoopbackAddress(), server.boundPort().orElseThrow())) {
            plain.setSoTimeout(30_000);
            BufferedReader replies =
                    new BufferedReader(new InputStreamReader(plain.getInputStream(), StandardCharsets.UTF_8));
            plain.getOutputStream().write("LHLO me\r\nSTARTTLS\r\nNOOP\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(replies.lines()
                            .skip(1)
                            .filter(line -> !line.startsWith("250"))
                            .findFirst())
                    .get()
                    .asString()
                    .startsWith("220 ");

            try (Socket secured = TestTls.client(plain)) {
                secured.getOutputStream().write("MAIL FROM:<>\r\nQUIT\r\n".getBytes(StandardCharsets.UTF_8));

                assertThat(new String(secured.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .map(line -> line.substring(0, 3)))
                        .containsExactly("503", "221");
            }
        }
    }

    @Test
    void asksTheMtaToTryAgainWhenTheUserIsNotKnownForCertain() throws IOException {
        String transcript = talk("LHLO me\r\nMAIL FROM:<a@b>\r\nRCPT TO:<perhaps@x>\r\nQUIT\r\n");

        assertThat(transcript).contains("451 4.3.0 no majority of the voters is in sight\r\n");
    }

    @Test
    void refusesAParameterWithALineFeedInOneLine() throws IOException {
        String transcript = talk("LHLO me\r\nMAIL FROM:<a@b> X\n250\r\nQUIT\r\n");

        assertThat(transcript).contains("555 5.5.4 Parameter X 250 or its value is not supported\r\n221 ");
    }

    /** RFC 5321 §4.1.2: a backslash quotes only printable characters. */
    @Test
    void refusesAQuotedLineFeedInAnAddress() throws IOException {
        String transcript = talk("""
                LHLO me\r
                MAIL FROM:<"a\\\nb"@c>\r
                MAIL FROM:<"a\\">\\\\"@c>\r
                RCPT TO:<"anna+\\\n"@x>\r
                QUIT\r
                """);

        assertThat(transcript).containsSubsequence("501 5.5.4 Syntax: MAIL", "250 2.1.0", "501 5.5.4 Syntax: RCPT");
    }

    @Test
    void notesWhoBroughtEachMessageAndWhen() throws IOException {
        deliverAs("mta.example");
        now = now.plusSeconds(1);
        deliverAs("[IPv6:::1]");

        assertThat(traces)
                .containsExactly(
                        "Received: from mta.example ([127.0.0.1]) by test with LMTP; Mon, 1 Jun 2026 09:00:00 +0000\r\n",
                        "Received: from [IPv6:::1] ([127.0.0.1]) by test with LMTP; Mon, 1 Jun 2026 09:00:01 +0000\r\n");
    }

    @Test
    void keepsANameThatIsNoDomainOutOfTheHeader() throws IOException {
        for (String name : List.of("a\nBcc:eve", "a\rb", "a (b); c", "x".repeat(256))) {
            deliverAs(name);
        }

        assertThat(traces).hasSize(4).allMatch(line -> line.startsWith("Received: from unknown ([127.0.0.1]) by "));
    }

    @Test
    void writesIpv6AddressesAsLiterals() throws IOException {
        assertThat(new ReceivedLines("fd00::1", () -> now).line("mta", InetAddress.getByName("fe80::2%1")))
                .startsWith("Received: from mta ([IPv6:fe80:0:0:0:0:0:0:2]) by [IPv6:fd00::1] with LMTP; ");
    }

    /** RFC 2033 §4.2. */
    @Test
    void keepsAClientThatPipelinesMailForUnknownUsers() throws IOException {
        String transcript = talk(
                "LHLO me\r\n" + "MAIL FROM:<a@b>\r\nRCPT TO:<nobody@x>\r\nDATA\r\nRSET\r\n".repeat(30) + "QUIT\r\n");

        assertThat(transcript.lines())
                .filteredOn(line -> line.startsWith("503 "))
                .hasSize(30);
    }

    @Test
    @SuppressWarnings("StringConcatToTextBlock") // the line ends are the point
    void staysInStepWithAClientThatSendsChunksForRefusedRecipients() throws IOException {
        String refused = "MAIL FROM:<>\r\nRCPT TO:<nobody@x>\r\n";

        String transcript = talk("LHLO me\r\nBDAT 1 LAST\r\na" + refused + "BDAT 1\r\nbRCPT TO:<anna@x>\r\nRSET\r\n"
                + refused + "BDAT 1 LAST\r\nc" + "MAIL FROM:<>\r\nRCPT TO:<anna@x>\r\nBDAT 1 LAST\r\ndQUIT\r\n");

        assertThat(messages).containsExactly("d");
        assertThat(transcript.lines().filter(line -> !line.startsWith("250-")).map(line -> line.substring(0, 3)))
                .containsExactly(
                        "220", "250", "503", "250", "550", "250", "503", "250", "250", "550", "250", "250", "250",
                        "221");
    }

    @Test
    void putsNoMoreIntoARecordOfTlsThanEximReads() throws IOException {
        try (Socket plain =
                new Socket(InetAddress.getLoopbackAddress(), server.boundPort().orElseThrow())) {
            plain.setSoTimeout(30_000);
            BufferedReader replies =
                    new BufferedReader(new InputStreamReader(plain.getInputStream(), StandardCharsets.UTF_8));
            plain.getOutputStream().write("STARTTLS\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(replies.lines().limit(2)).allMatch(line -> line.startsWith("220 "));

            try (Socket secured = TestTls.client(plain)) {
                String commands = "LHLO me\r\nMAIL FROM:<>\r\n" + "RCPT TO:<perhaps@x>\r\n".repeat(500) + "QUIT\r\n";
                secured.getOutputStream().write(commands.getBytes(StandardCharsets.UTF_8));
                List<Integer> records = new ArrayList<>(); // The JDK hands over one record with each read.
                byte[] room = new byte[1 << 16];
                for (int read = 0; read >= 0; read = secured.getInputStream().read(room)) {
                    records.add(read);
                }

                assertThat(records).hasSizeGreaterThan(6).allMatch(size -> size < 4096);
            }
        }
    }

    private void deliverAs(String name) throws IOException {
        assertThat(talk("LHLO " + name + "\r\nMAIL FROM:<>\r\nRCPT TO:<anna@x>\r\nBDAT 1 LAST\r\nxQUIT\r\n"))
                .contains("250 2.0.0 Delivered");
    }

    private String talk(String text) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.boundPort().orElseThrow())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Keeps messages in memory; everybody but nobody lives here. */
    private final class Keeping implements DeliveryService {
        @Override
        public Resolution resolve(String address) {
            return address.startsWith("nobody")
                    ? new Resolution.NoSuchUser()
                    : address.startsWith("perhaps")
                            ? new Resolution.Unavailable("no majority of the voters is in sight")
                            : new Resolution.Found(new Recipient(address, new AccountId(1), "", Optional.empty()));
        }

        @Override
        public Spool spool() {
            return new Spool(() -> {
                throw new IllegalStateException("messages here are small");
            });
        }

        @Override
        public List<WriteResult<Delivered>> deliver(String sender, List<Recipient> recipients, Spool message) {
            traces.add(message.trace());
            messages.add(new String(message.bytes().orElseThrow(), StandardCharsets.UTF_8));
            return recipients.stream()
                    .<WriteResult<Delivered>>map(
                            recipient -> new WriteResult.Done<>(new Delivered(false), new Position(1)))
                    .toList();
        }
    }
}
