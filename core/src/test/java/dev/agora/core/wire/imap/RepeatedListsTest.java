package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.store.command.Command;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A SORT, a THREAD, a SEARCH for a keyword or a FETCH of all flags that is repeated, by any session, says what reading each message would say, and reads little. */
class RepeatedListsTest extends OneImapNode {
    private static final int MESSAGES = 900;

    @BeforeEach
    void fill() {
        node.write(new Command.SetQuota("anna", 0));
        node.fill(account, MESSAGES, number -> "Subject: n%04d\r\n\r\n".formatted(number + 1));
    }

    @Test
    void readsOnlyTheMessageWhoseFlagsChanged() throws IOException {
        session("FETCH 1:* FLAGS\r\nd STORE 7 FLAGS (\\Seen $Work)");
        var _ = node.counted.takeRows();

        String answer = session("UID FETCH 1:* FLAGS");

        assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
        assertThat(flags(answer)).hasSize(MESSAGES).contains("7 $Work \\Seen", "8 ");
    }

    @Test
    void findsAKeywordByReadingWhatChanged() throws IOException {
        session("STORE 3:4 FLAGS ($Work)\r\nd STORE 5 FLAGS ($Workshop Home$Work)\r\ne SEARCH KEYWORD other");
        session("STORE 7 FLAGS (\\Seen $work zoo)\r\nd STORE 3 FLAGS ()");
        var _ = node.counted.takeRows();

        String answer = session("SEARCH KEYWORD $WORK\r\nd SEARCH RETURN (ALL) 2:* UNKEYWORD $Work");

        assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
        assertThat(answer).contains("* SEARCH 4 7\r\n", "ALL 2:3,5:6,8:900\r\n");
    }

    @Test
    void narrowsByOtherKeysBeforeItIndexesKeywords() throws IOException {
        var _ = node.counted.takeRows();

        String answer = session("SEARCH UNKEYWORD $Work 898:*");

        assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
        assertThat(answer).contains("* SEARCH 898 899 900\r\n");
    }

    @Test
    void readsAllFlagsAgainInANewEpoch() throws IOException {
        session("FETCH 1:* FLAGS");
        node.store.beginEpoch(1, Instant.EPOCH);
        var _ = node.counted.takeRows();

        session("FETCH 1:* FLAGS");

        assertThat(node.counted.takeRows()).isGreaterThan(MESSAGES);
    }

    @Test
    void placesANewMessageByFewOthers() throws IOException {
        session("SORT (SUBJECT) UTF-8 ALL\r\nd STORE 1 FLAGS \\Deleted\r\ne EXPUNGE");
        node.fill(account, 1, _ -> "Subject: Re: n0003\r\n\r\n");
        var _ = node.counted.takeRows();

        String answer = session("UID SORT (SUBJECT) UTF-8 ALL\r\nd SORT (SUBJECT) UTF-8 ALL");

        assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 3);
        assertThat(answer).contains("* SORT 2 3 901 4 5 ", "* SORT 1 2 900 3 4 ");
        assertThat(session("UID SORT (REVERSE SUBJECT) UTF-8 ALL")).contains(" 5 4 3 901 2\r\n");
    }

    @Test
    void threadsANewMessageWithoutReadingTheOthers() throws IOException {
        node.fill(account, 1, _ -> "Message-ID: <old@x>\r\n\r\n");
        session("THREAD REFERENCES UTF-8 NOT 5\r\nd STORE 1 FLAGS \\Deleted\r\ne EXPUNGE");
        node.fill(account, 2, index -> index == 0 ? "Subject: Re: n0003\r\n\r\n" : "References: <old@x>\r\n\r\n");
        var _ = node.counted.takeRows();

        String answer = session("UID THREAD REFERENCES UTF-8 ALL\r\nd THREAD ORDEREDSUBJECT UTF-8 1:2,901");

        assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
        assertThat(answer).contains("* THREAD (2)(3 902)(4)(5)(6)", "(900)(901 903)\r\n", "* THREAD (1)(2 901)\r\n");
    }

    @Test
    void agreesWithTheRowsAfterRandomChanges() throws IOException {
        // Goal: no change escapes the index. Method: other sessions change messages, also by way of a second mailbox
        // that shares them. A session that still numbers the expunged ones asks in both ways.
        List<String> changes = List.of(
                "UID STORE %s +FLAGS \\Seen",
                "UID STORE %s FLAGS (work)",
                "UID STORE %s FLAGS (WORK \\Draft)",
                "UID STORE %s FLAGS ()",
                "UID STORE %s +FLAGS \\Deleted",
                "UID STORE %s -FLAGS \\Deleted",
                "UID EXPUNGE %s",
                "UID COPY %s INBOX",
                "UID MOVE %s INBOX",
                "UID MOVE %s Other",
                "SELECT Other\r\nd UID STORE %s +FLAGS shared");
        Random random = new Random(1);
        session("CREATE Other\r\nd COPY 1:100 Other");

        try (Socket reader = connect()) {
            InputStream in = new BufferedInputStream(reader.getInputStream());
            ask(reader, in, "a LOGIN anna secret\r\nc SELECT INBOX");
            for (int step = 0; step < 5 * changes.size(); step++) {
                int first = random.nextInt(1, 60);
                session(changes.get(step % changes.size()).formatted(first + ":" + (first + random.nextInt(8))));
                ask(reader, in, step % 10 == 0 ? "c NOOP" : "c FETCH 1 UID");

                // Each of the two commands leaves the index for the other.
                if (step % 3 > 0) {
                    assertThat(hits(ask(reader, in, "c SEARCH OR KEYWORD work KEYWORD shared")))
                            .as("step " + step)
                            .isEqualTo(hits(ask(reader, in, "c SEARCH 1:100,850:* OR KEYWORD work KEYWORD shared")));
                }
                assertThat(flags(ask(reader, in, "c FETCH 1:* FLAGS")))
                        .as("step " + step)
                        .isEqualTo(flags(ask(reader, in, "c FETCH 1:* (FLAGS RFC822.SIZE)")));
            }
        }
    }

    @Test
    void tellsMoreListsOfFlagsThanAnIndexHolds() throws IOException {
        String keywords = IntStream.range(0, 40)
                .mapToObj(number -> "k".repeat(200) + number)
                .collect(Collectors.joining(" "));
        session("STORE 1:30 FLAGS.SILENT (" + keywords + ")"
                + IntStream.rangeClosed(1, 30)
                        .mapToObj("\r\nd STORE %1$d +FLAGS.SILENT own%1$d"::formatted)
                        .collect(Collectors.joining()));
        List<String> read = flags(session("FETCH 1:* (FLAGS RFC822.SIZE)"));

        assertThat(read.get(29)).endsWith("own30");
        assertThat(flags(session("FETCH 1:* FLAGS"))).isEqualTo(read);
        assertThat(flags(session("FETCH 1:* FLAGS"))).isEqualTo(read);
        assertThat(session("SEARCH OR KEYWORD own1 KEYWORD own30")).contains("* SEARCH 1 30\r\n");
    }

    private static String ask(Socket socket, InputStream in, String command) throws IOException {
        send(socket, command + "\r\n");
        return Loopback.readUntil(in, "c OK");
    }

    private String session(String commands) throws IOException {
        return talk("a LOGIN anna secret\r\nb SELECT INBOX\r\nc " + commands + "\r\nz LOGOUT\r\n");
    }

    private static String hits(String answer) {
        return answer.lines()
                .filter(line -> line.startsWith("* SEARCH"))
                .findFirst()
                .orElseThrow();
    }

    /** The number and the flags of each FETCH response. */
    private static List<String> flags(String answer) {
        return Pattern.compile("\\* (\\d+) FETCH .*FLAGS \\(([^)]*)")
                .matcher(answer)
                .results()
                .map(found -> found.group(1) + " " + found.group(2))
                .toList();
    }
}
