package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.search.Words;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command about many messages asks the store far less often than once for each: on a front end each read is a call to another node. */
class SharedReadsTest extends OneImapNode {
    private static final int MESSAGES = 1000;

    @BeforeEach
    void fill() {
        node.write(new Command.SetQuota("anna", 0));
        node.fill(account, MESSAGES, number -> "Subject: n" + (number + 1) + ".\r\n\r\nn" + (number + 1) + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ENVELOPE", "BODY.PEEK[]", "BODY.PEEK[HEADER.FIELDS (Subject)]", "BINARY.PEEK[1]"})
    void givesEachMessageItsOwnContent(String item) throws IOException {
        try (Socket socket = select()) {
            var _ = node.counted.takeCalls();

            String answer = ask(socket, "c FETCH 1:* " + item, "c OK");

            assertThat(node.counted.takeCalls()).isLessThan(MESSAGES / 10);
            assertThat(Pattern.compile("\\* (\\d+) FETCH[^*]*n\\1\\.")
                            .matcher(answer)
                            .results())
                    .hasSize(MESSAGES);
        }
    }

    @Test
    void readsNeitherSummariesNorBytesForFlags() throws IOException {
        try (Socket socket = select()) {
            var _ = node.counted.takeRows();

            ask(socket, "c FETCH 1:* FLAGS", "c OK");

            assertThat(node.counted.takeRows()).isBetween(2L * MESSAGES, 2L * MESSAGES + 20);
        }
    }

    @Test
    void tellsOfManyChangesOfAnotherSession() throws IOException {
        try (Socket reader = select();
                Socket writer = select()) {
            var _ = node.counted.takeCalls();
            ask(writer, "c STORE 1:* +FLAGS.SILENT \\Answered", "c OK");

            String answer = ask(reader, "c NOOP", "c OK");

            assertThat(node.counted.takeCalls()).isLessThan(MESSAGES / 10);
            assertThat(answer.lines().filter(line -> line.contains("FETCH (FLAGS (\\Answered")))
                    .hasSize(MESSAGES);
        }
    }

    @Test
    void readsOnlyTheRecentMessagesForASearchByDate() throws IOException {
        try (Socket socket = select()) {
            ask(socket, """
        c APPEND INBOX "31-Dec-2999 23:59:59 +0000" {1+}\r
        x "01-Jan-3000 00:00:00 +0000" {1+}\r
        x (\\Deleted) "02-Jan-3000 00:00:00 +0000" {1+}\r
        x (\\Deleted) "01-Jan-1960 00:00:00 +0000" {1+}\r
        x""", "c OK");
            var _ = node.counted.takeRows();

            assertThat(ask(socket, "d SEARCH SINCE 1-Jan-3000", "d OK")).contains("* SEARCH 1002 1003\r\n");
            assertThat(ask(socket, "d SEARCH ON 31-Dec-2999", "d OK")).contains("* SEARCH 1001\r\n");
            assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
            assertThat(ask(socket, "d SEARCH BEFORE 2-Jan-3000 SINCE 1-Jan-3000", "d OK"))
                    .contains("* SEARCH 1002\r\n");
            assertThat(ask(socket, "d SEARCH BEFORE 1-Jan-1961", "d OK")).contains("* SEARCH 1004\r\n");
            assertThat(ask(socket, "d SEARCH SINCE 1-Jan-1961 7:8", "d OK")).contains("* SEARCH 7 8\r\n");
            assertThat(ask(socket, "d SEARCH RETURN (COUNT) OR SINCE 1-Jan-3000 UNDELETED", "d OK"))
                    .contains("COUNT 1003");
            assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
            assertThat(ask(socket, "d SEARCH RETURN (COUNT) SINCE 1-Jan-1961", "d OK"))
                    .contains("COUNT 1003");
        }
    }

    /** A message that is read costs two rows at least. */
    @ParameterizedTest
    @CsvSource({
        "(MIN) LARGER 1, MIN 1, 900",
        "(MAX) LARGER 1, MAX 1000, 900",
        "(PARTIAL -2:-3) LARGER 1, PARTIAL (-2:-3 998:999), 900",
        "(COUNT) OR THREADID t4294967373 EMAILID e999999999999999999, COUNT 0, 20",
        "(ALL) EMAILID e77, ALL 77, 20",
        "(ALL) THREADID t77, ALL 77, 20",
        "(COUNT) OR THREADID other EMAILID other, COUNT 0, 20",
        "(COUNT) HEADER X-Absent \"\", COUNT 0, 20"
    })
    void readsOnlyWhatTheReplyDependsOn(String search, String reply, long mostRows) throws IOException {
        assertThat(node.search.find(account, new Words(Words.Field.TEXT, "indexed"), Duration.ofMinutes(1)))
                .isPresent();
        try (Socket socket = select()) {
            var _ = node.counted.takeRows();

            assertThat(ask(socket, "c SEARCH RETURN " + search, "c OK")).contains(") " + reply + "\r\n");
            assertThat(node.counted.takeRows()).isLessThan(mostRows);
        }
    }

    @Test
    void looksBeyondMatchesThatAnotherSessionHasExpunged() throws IOException {
        try (Socket reader = select();
                Socket writer = select()) {
            ask(writer, "c STORE 500:* +FLAGS.SILENT \\Deleted\r\nd EXPUNGE", "d OK");

            assertThat(ask(reader, "c SEARCH RETURN (MAX) LARGER 1", "c OK")).contains(" MAX 499\r\n");
        }
    }

    @Test
    void readsNoFileForTheHeaderOfALargeMessage() throws IOException {
        try (Socket socket = select()) {
            appendLarge(socket, "List-Id: news\r\n");
            assertThat(node.search.find(account, new Words(Words.Field.TEXT, "indexed"), Duration.ofMinutes(1)))
                    .isPresent();
            DurableFiles.deleteTree(folder.resolve("blobs"));

            assertThat(ask(socket, "d FETCH 1001 BODY.PEEK[HEADER]", "d OK"))
                    .contains("{17}\r\nList-Id: news\r\n\r\n)");
            assertThat(ask(socket, "e SEARCH HEADER List-Id ews", "e OK")).contains("* SEARCH 1001\r\n");
            assertThat(ask(socket, "f SEARCH TEXT \"id: news\"", "f OK")).contains("* SEARCH 1001\r\n");
        }
    }

    @Test
    void readsTheFileWhenTheHeaderOutgrowsTheSummary() throws IOException {
        try (Socket socket = select()) {
            appendLarge(socket, "X-Filter: " + "f".repeat(17_000) + "\r\nList-Id: news\r\n");

            assertThat(ask(socket, "d FETCH 1001 BODY.PEEK[HEADER.FIELDS (X-Filter List-Id)]", "d OK"))
                    .contains("fff\r\nList-Id: news");
        }
    }

    @Test
    void readsNoMessageForTheFieldsOfAList() throws IOException {
        try (Socket socket = select()) {
            var _ = node.counted.takeRows();

            ask(socket, "c FETCH 1:* BODY.PEEK[HEADER.FIELDS (From Subject List-Id)]", "c OK");

            // The UID, the row and the summary of each.
            assertThat(node.counted.takeRows()).isBetween(3L * MESSAGES, 3L * MESSAGES + 20);
        }
    }

    @Test
    void readsNoMessageOfAnUnchangedMailboxForChangedSince() throws IOException {
        try (Socket socket = select()) {
            ask(socket, "c CREATE Archive\r\nd MOVE 1:* Archive\r\ne SELECT Archive", "e OK");
            long since = node.mail
                    .mailbox(account, "Archive")
                    .orElseThrow()
                    .highestModSeq()
                    .value();
            node.fill(account, MESSAGES, number -> "Subject: later " + number + "\r\n\r\n");
            var _ = node.counted.takeRows();

            String answer = ask(socket, "f UID FETCH 1:* FLAGS (CHANGEDSINCE " + since + ")", "f OK");

            assertThat(answer).doesNotContain("FETCH (");
            assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
        }
    }

    @Test
    void resynchronisesASmallMailboxWithoutTheChangesOfOthers() throws IOException {
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb ENABLE QRESYNC\r\nc CREATE Few\r\nd APPEND Few {1+}\r\nx", "d OK");
            MailboxInfo few = node.mail.mailbox(account, "Few").orElseThrow();
            node.fill(account, MESSAGES, number -> "Subject: later " + number + "\r\n\r\n");
            ask(socket, "e APPEND Few {1+}\r\ny", "e OK");
            var _ = node.counted.takeRows();

            String answer = ask(
                    socket, "f SELECT Few (QRESYNC (" + few.uidValidity() + " " + few.highestModSeq() + "))", "f OK");

            assertThat(answer).contains("* 2 FETCH").doesNotContain("* 1 FETCH");
            assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 2);
        }
    }

    @Test
    void readsOnlyWhatChangedToTellAllFlagsWithTheirModSeqs() throws IOException {
        try (Socket reader = select();
                Socket writer = select()) {
            ask(reader, "c FETCH 1:* FLAGS\r\nd ENABLE CONDSTORE\r\ne FETCH 1:* FLAGS", "e OK");
            ask(writer, "c STORE 5,700 +FLAGS.SILENT Late\r\nd FETCH 1:* FLAGS", "d OK");
            ask(reader, "f NOOP", "f OK");
            String byRows = ask(reader, "g UID FETCH 1:* (FLAGS MODSEQ RFC822.SIZE)", "g OK");
            var _ = node.counted.takeRows();

            String byIndex = ask(reader, "g UID FETCH 1:* FLAGS", "g OK");

            assertThat(byIndex.lines().filter(line -> line.contains("MODSEQ")))
                    .hasSize(MESSAGES)
                    .isEqualTo(byRows.replaceAll(" RFC822.SIZE \\d+", "")
                            .lines()
                            .filter(line -> line.contains("MODSEQ"))
                            .toList());
            assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
        }
    }

    @Test
    void readsNoOtherMailboxToListOne() throws IOException {
        try (Socket socket = select()) {
            for (int number = 0; number < 50; number++) {
                ask(socket, "c CREATE inbox/" + number, "c OK");
            }
            var _ = node.counted.takeRows();

            assertThat(ask(socket, "d LIST \"\" inbox", "d OK"))
                    .containsPattern("HasChildren\\) \"/\" \"?INBOX\"?\r\nd OK");
            assertThat(ask(socket, "e LIST inbox/ 7", "e OK")).containsPattern("HasNoChildren.*INBOX/7\"?\r\ne OK");
            assertThat(node.counted.takeRows()).isLessThan(20);
        }
    }

    @Test
    void asksLittleToResynchroniseAnUnchangedMailbox() throws IOException {
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb ENABLE QRESYNC", "b OK");
            MailboxInfo inbox = node.inbox(account);
            String resync = "c SELECT INBOX (QRESYNC (" + inbox.uidValidity() + " " + inbox.highestModSeq() + "))";
            ask(socket, resync + "\r\nd UNSELECT", "d OK");
            await().until(() -> node.store
                            .read(reads -> reads.mailbox(account, inbox.id()))
                            .orElseThrow()
                            .uids()
                            .firstRecent()
                    > MESSAGES);
            var _ = node.counted.takeCalls();

            assertThat(ask(socket, resync, "c OK")).doesNotContain("FETCH");
            assertThat(node.counted.takeCalls()).isLessThan(10);
        }
    }

    @Test
    void searchesAnOldInboxWithoutTheRowsOfAllThatLeftIt() throws IOException {
        try (Socket socket = select()) {
            ask(socket, "c CREATE Archive\r\nd MOVE 2:999 Archive", "d OK");
            assertThat(node.search.find(account, new Words(Words.Field.TEXT, "indexed"), Duration.ofMinutes(1)))
                    .isPresent();
            var _ = node.counted.takeRows();

            assertThat(ask(socket, "e UID SEARCH SUBJECT n1000", "e OK")).contains("* SEARCH 1000\r\n");
            assertThat(node.counted.takeRows()).isLessThan(MESSAGES / 10);
        }
    }

    private void appendLarge(Socket socket, String header) throws IOException {
        String message = header + "\r\n" + "b".repeat(Body.MOST_INLINE_BYTES);
        ask(socket, "c APPEND INBOX {" + message.length() + "+}\r\n" + message, "c OK");
    }

    private Socket select() throws IOException {
        Socket socket = connect();
        ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "b OK");
        return socket;
    }
}
