package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.search.Words;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A search in header fields that the index answers finds what a look at each message finds, and reads few of them. */
class HeaderSearchTest extends OneImapNode {
    private static final int MESSAGES = 200;
    private static final List<String> NAMES = List.of("José", "Jose", "Josef", "Renée", "Ann", "Joanna");
    private static final String SIGNATURE = "K1nQzPj0xW7v+Lm3Tq9/Yb5Rc8Hd2Gs6Fe4A=";

    @BeforeEach
    void fill() {
        node.write(new Command.SetQuota("anna", 0));
        node.fill(account, MESSAGES, index -> """
                DKIM-Signature: d=signer.example; b=%s\r
                X-Token: %s\r
                Message-ID: %s\r
                From: %s\r
                To: Reader <reader@example.org> (at home)\r
                Subject: %s\r
                \r
                """.formatted(
                        SIGNATURE, SIGNATURE.replace('K', 'Z'), id(index + 1), from(index + 1), subject(index + 1)));
        assertThat(node.search.find(account, new Words(Words.Field.TEXT, "indexed"), Duration.ofMinutes(1)))
                .isPresent();
    }

    @Test
    void findsWhatALookAtEachMessageFinds() throws IOException {
        Random random = new Random(1);
        try (Socket socket = select()) {
            for (int round = 0; round < 300; round++) {
                findsAnyPart(socket, "SUBJECT", HeaderSearchTest::subject, random);
                findsAnyPart(socket, "FROM", HeaderSearchTest::from, random);
                findsAnyPart(socket, "HEADER Message-ID", HeaderSearchTest::id, random);
            }
        }
    }

    private static void findsAnyPart(Socket socket, String key, IntFunction<String> field, Random random)
            throws IOException {
        String whole = field.apply(random.nextInt(MESSAGES) + 1).toLowerCase(Locale.ROOT);
        int begin = random.nextInt(whole.length());
        String part = whole.substring(begin, Math.min(whole.length(), begin + 1 + random.nextInt(12)));
        String numbers = IntStream.rangeClosed(1, MESSAGES)
                .filter(number -> field.apply(number).toLowerCase(Locale.ROOT).contains(part))
                .mapToObj(number -> " " + number)
                .collect(Collectors.joining());
        String literal = " {" + part.getBytes(StandardCharsets.UTF_8).length + "+}\r\n" + part;

        assertThat(ask(socket, "d SEARCH CHARSET UTF-8 " + key + literal, "d OK"))
                .as("%s '%s'", key, part)
                .contains("* SEARCH" + numbers + "\r\n");
    }

    @ParameterizedTest
    @CsvSource({
        "TO '(at home)', 200",
        "TO home, 0",
        "HEADER x-token '', 200",
        "HEADER Token '', 0",
        "TO '', 200",
        "CC '', 0",
        "SUBJECT example, 0",
        "NOT FROM joann, 167",
        "HEADER DKIM-Signature 0xW7v, 200",
        "TEXT signer.example, 200",
        "TEXT K1nQzPj0, 0",
        "TEXT Z1nQzPj0, 200"
    })
    void looksOnlyWhereTheKeySays(String key, int count) throws IOException {
        try (Socket socket = select()) {
            assertThat(ask(socket, "d SEARCH RETURN (COUNT) " + key.replace('\'', '"'), "d OK"))
                    .contains(" COUNT " + count + "\r\n");
        }
    }

    @Test
    void readsNoMessageForAWordOfSubjectsOrSenders() throws IOException {
        try (Socket socket = select()) {
            var _ = node.counted.takeRows();

            assertThat(ask(socket, "d SEARCH RETURN (COUNT) SUBJECT lunch", "d OK"))
                    .contains("COUNT " + MESSAGES);

            // The UID of each, at most.
            assertThat(node.counted.takeRows()).isLessThan(2L * MESSAGES);
        }
    }

    private static String id(int number) {
        return "<" + number + ".x@mail" + number % 3 + ".example>";
    }

    private static String from(int number) {
        return NAMES.get(number % NAMES.size()) + " Doe <doe" + number + "@example.org>";
    }

    private static String subject(int number) {
        return "Re: [team] lunch, with " + NAMES.get(number % 5) + " (" + number + ")";
    }

    private Socket select() throws IOException {
        Socket socket = connect();
        ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "b OK");
        return socket;
    }
}
