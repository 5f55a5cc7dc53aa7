package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.notify.Feed;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.rocks.RocksStore;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What IMAP shows on a node that lacks changes which the cluster has made. */
final class LaggingNodeTest extends OneImapNode {
    /** Starts anew, with a node that gives up its waits sooner. */
    private void startImpatient() {
        stop();
        start(new SingleNodeMail(folder.resolve("impatient"), Duration.ofSeconds(1)));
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

    @ParameterizedTest
    @ValueSource(strings = {"UID STORE 105 +FLAGS (\\Seen)", "UID MOVE 105 INBOX", "UID EXPUNGE 105"})
    void passesOverAnUnknownUidOnlyWhenItIsConfirmed(String change) throws IOException {
        String session = "a LOGIN anna secret\r\nb SELECT INBOX\r\nc " + change + "\r\nd LOGOUT\r\n";
        assertThat(talk(session)).contains("c OK");

        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no leader");

        assertThat(talk(session)).contains("b OK", "c NO [UNAVAILABLE]");
    }

    @Test
    void changesAMessageThatItHadNotAppliedYet() throws IOException {
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX", "Selected\r\n");
            awaitAnnounced();
            copyElsewhere();

            assertThat(ask(socket, "d UID STORE 2 +FLAGS (\\Seen)", "STORE completed\r\n"))
                    .contains("2 FETCH (UID 2 FLAGS (");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "e UID STORE 1:2 +FLAGS.SILENT (\\Seen)",
                "d UID STORE 1 +FLAGS.SILENT (\\Seen)\r\ne UID STORE 2 +FLAGS.SILENT (\\Seen)"
            })
    void changesKnownAndUnappliedMessagesTogether(String commands) throws IOException {
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX", "Selected\r\n");
            awaitAnnounced();
            copyElsewhere();

            ask(socket, commands, "e OK STORE completed\r\n");

            assertThat(ask(socket, "f UID SEARCH SEEN", "SEARCH completed\r\n")).contains("* SEARCH 1 2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXPUNGE", "CLOSE"})
    void expungesAMessageThatItHadNotAppliedYet(String command) throws IOException {
        try (Socket socket = connect()) {
            ask(
                    socket,
                    "a LOGIN anna secret\r\nb APPEND INBOX (\\Deleted) {1+}\r\nx\r\nc SELECT INBOX",
                    "Selected\r\n");
            awaitAnnounced();
            copyElsewhere();

            ask(socket, "d " + command, "completed\r\n");

            assertThat(ask(socket, "e SELECT INBOX", "Selected\r\n")).contains("* 0 EXISTS");
        }
    }

    @Test
    void storesNothingUnderANameThatIsNotConfirmed() throws IOException {
        startImpatient();
        node.write(new Command.CreateMailbox(account, "Work"));
        node.log.commitElsewhere(new Command.RenameMailbox(account, "Work", "Trash/Work"));
        node.log.confirmsNoReads = true;

        assertThat(talk("a LOGIN anna secret\r\nb APPEND Work {1+}\r\nx\r\nc LOGOUT\r\n"))
                .contains("b NO [UNAVAILABLE]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1:2", "1:*"})
    void copiesAMessageThatItHadNotAppliedYet(String uids) throws IOException {
        try (Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX", "Selected\r\n");
            awaitAnnounced();
            copyElsewhere();

            assertThat(ask(socket, "d UID COPY " + uids + " INBOX", "completed\r\n"))
                    .contains(" 1:2 3:4]");
        }
    }

    @Test
    void showsNothingOldWhileItIsBehindTheOthers() throws IOException {
        startImpatient();
        node.log.unapplied = 1;

        String transcript = talk(
                "a LOGIN anna secret\r\nb SELECT INBOX\r\nc LIST \"\" *\r\nd GETMETADATA \"\" /private/x\r\ne LOGOUT\r\n");

        assertThat(transcript)
                .contains("d NO [UNAVAILABLE]")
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

    @Test
    void takesSeenFromUnsentMailAlthoughItDoesNotShowItsOwnMark() throws IOException {
        startImpatient();
        node.fill(account, 1, _ -> "MIME-Version: 1.0\r\nContent-Transfer-Encoding: x-odd\r\n\r\nx");
        try (RocksStore leader = RocksStore.open(folder.resolve("leader"), (_, _, _) -> {});
                Socket socket = connect()) {
            ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "b OK");
            node.log.leaveBehind(leader);

            ask(socket, "c FETCH 1 BINARY[1]", "c NO");

            assertThat(leader.read(reads -> reads.messages(account).email(new EmailId(1)))
                            .orElseThrow()
                            .keywords())
                    .isEmpty();
        }
    }
}
