package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.MailService;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that another writer overtakes, or that lose their leader between two writes. INBOX has two messages, and is selected. */
final class OvertakenCommandsTest extends OneImapNode {
    private static final String UNKNOWN = "* BYE [UNAVAILABLE] Outcome unknown";

    private Socket socket;

    @BeforeEach
    void selectTheInbox() throws IOException {
        var message = new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH);
        node.mail.append(account, node.inbox(account).id(), List.of(message, message));
        socket = connect();
        ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX", "Selected\r\n");
    }

    @AfterEach
    void hangUp() throws IOException {
        socket.close();
    }

    /** RFC 2180 §4.4.2. */
    @Test
    void copiesAMessageThatIsExpungedBetweenCheckAndWrite() throws IOException {
        node.log.before(Command.ChangeMessages.class, () -> node.writeMany(1, _ -> destroyTheFirst()));

        assertThat(ask(socket, "c COPY 1:2 Trash", "completed\r\n")).contains(" 1:2 1:2] COPY");
    }

    /** RFC 9051 §6.4.9. The node learns of the expunge only when it asks the cluster for the target. */
    @Test
    void passesOverAUidThatWasExpungedBeforeTheCopy() throws IOException {
        Operation earlier = new Operation(new OperationId(1, 1), Instant.EPOCH, destroyTheFirst());
        node.log.others.add(CommandCodec.encode(new Entry(Instant.EPOCH, List.of(earlier))));

        assertThat(ask(socket, "c UID COPY 1:2 Trash", "completed\r\n")).contains(" 2 1] COPY");
    }

    @Test
    void doesNotDenyADeletionWhoseFirstStepFindsNoLeader() throws IOException {
        node.log.before(Command.Continue.class, this::loseTheLeader);

        assertThat(ask(socket, "c DELETE Trash", "\r\n")).startsWith(UNKNOWN);
        assertThat(node.mail.mailbox(account, "Trash")).isEmpty();
    }

    @Test
    void doesNotDenyARenamingOfTheInboxThatMadeItsTarget() throws IOException {
        node.log.before(Command.ChangeMessages.class, this::loseTheLeader);

        assertThat(ask(socket, "c RENAME INBOX Old", "\r\n")).startsWith(UNKNOWN);
        assertThat(node.mail.mailbox(account, "Old")).isPresent();
    }

    /** A silent STORE writes a second time for the messages that others have changed meanwhile. */
    @Test
    void doesNotDenyASilentStoreThatChangedSomeMessages() throws IOException {
        Command flagging = new Command.ChangeMessages(
                account,
                node.inbox(account).id(),
                UidSet.of(1),
                new Command.Change.SetFlags(FlagMode.ADD, List.of("\\Flagged"), Optional.empty()));
        node.log.before(Command.ChangeMessages.class, () -> {
            node.writeMany(1, _ -> flagging);
            node.log.before(Command.ChangeMessages.class, this::loseTheLeader);
        });

        assertThat(ask(socket, "c STORE 1:2 +FLAGS.SILENT (\\Seen)", "\r\n")).startsWith(UNKNOWN);
        assertThat(node.inbox(account).unseen()).isEqualTo(1);
    }

    @Test
    void admitsThatTheResultOfAVeryLongJobIsForgotten() throws IOException {
        var message = new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH);
        node.mail.append(account, node.inbox(account).id(), Collections.nCopies(500, message));
        ask(socket, "c NOOP", "completed\r\n");
        node.log.before(Command.Continue.class, () -> {
            Instant later = node.store.read(MailReads::time).plus(Duration.ofHours(1));
            List<Operation> steps = node.store.read(MailReads::jobs).stream()
                    .map(job -> new Operation(new OperationId(1, 1), later, new Command.Continue(account, job.id())))
                    .toList();
            node.log.others.add(CommandCodec.encode(new Entry(later, steps)));
        });

        assertThat(ask(socket, "d COPY 1:* Trash", "\r\n")).startsWith(UNKNOWN);
    }

    private void appendAMessageWhoseFileIsAway() throws IOException {
        node.write(new Command.SetQuota("anna", 0));
        var large = new MailService.NewMail(
                node.spool("a line\r\n".repeat(40_000).getBytes(StandardCharsets.US_ASCII)), Set.of(), Instant.EPOCH);
        node.mail.append(account, node.inbox(account).id(), List.of(large));
        ask(socket, "c NOOP", "completed\r\n");
        DurableFiles.deleteTree(folder.resolve("blobs"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\Seen", "\\Flagged"})
    void keepsAndTellsAFlagThatAnotherClientSetBeforeAFetchThatFails(String flag) throws IOException {
        appendAMessageWhoseFileIsAway();
        var change = new Command.Change.SetFlags(FlagMode.ADD, List.of(flag), Optional.empty());
        node.log.before(
                Command.ChangeMessages.class,
                () -> node.writeMany(
                        1,
                        _ -> new Command.ChangeMessages(
                                account, node.inbox(account).id(), UidSet.of(3), change)));

        assertThat(ask(socket, "d FETCH 3 BODY[]\r\ne NOOP", "e OK").replace(" \\Recent", ""))
                .contains("* 3 FETCH (FLAGS (" + flag + "))");
    }

    @Test
    void leavesAMessageUnreadWhoseFileIsAway() throws IOException {
        appendAMessageWhoseFileIsAway();

        assertThat(ask(socket, "d FETCH 2:3 BODY[]", "d NO [UNAVAILABLE]")).contains("* 2 FETCH");
        assertThat(node.inbox(account).unseen()).isEqualTo(2);
    }

    /** As when a client has a pool of connections. */
    @ParameterizedTest
    @ValueSource(strings = {"EXPUNGE", "UID EXPUNGE 3", "CLOSE"})
    void expungesAMessageThatTheSessionWasNotToldOf(String command) throws IOException {
        talk("a LOGIN anna secret\r\nb APPEND INBOX (\\Deleted) {1+}\r\nx\r\nc LOGOUT\r\n");

        ask(socket, "c " + command, "completed\r\n");

        assertThat(talk("a LOGIN anna secret\r\nb EXAMINE INBOX\r\nc LOGOUT\r\n"))
                .contains("* 2 EXISTS");
    }

    @Test
    void namesAMissingTargetAlsoWhenNoMessageIsLeft() throws IOException {
        assertThat(ask(socket, "c UID COPY 999 Nowhere", "\r\n")).startsWith("c NO [TRYCREATE]");
    }

    @Test
    void closesAMailboxThatIsBeingDeleted() throws IOException {
        ask(socket, "c COPY 1 Trash\r\nd SELECT Trash\r\ne STORE 1 +FLAGS (\\Deleted)", "STORE completed\r\n");
        node.log.before(Command.ChangeMessages.class, this::deleteTheTrash);

        assertThat(ask(socket, "f CLOSE", "\r\n")).startsWith("f OK");
    }

    @Test
    void asksForNoNewTargetWhenTheSourceOfACopyIsDeleted() throws IOException {
        ask(socket, "c COPY 1 Trash\r\nd SELECT Trash", "Selected\r\n");
        node.log.before(Command.ChangeMessages.class, this::deleteTheTrash);

        assertThat(ask(socket, "e COPY 1 INBOX", "\r\n")).startsWith("e NO [EXPUNGEISSUED]");
    }

    @Test
    void callsNoMessageExpungedWhenTheTargetOfItsReplacementIsDeleted() throws IOException {
        node.log.before(Command.Append.class, this::deleteTheTrash);

        assertThat(ask(socket, "c REPLACE 1 Trash {1+}\r\ny", "\r\n")).startsWith("c NO [TRYCREATE]");
    }

    @Test
    void keepsFlagsOfAnotherSessionOutOfTheReplyWithABody() throws IOException {
        try (Socket other = connect()) {
            ask(
                    other,
                    "a LOGIN anna secret\r\nb SELECT INBOX\r\nc STORE 1 +FLAGS \\Flagged\r\nd APPEND INBOX {1+}\r\nx",
                    "APPEND completed\r\n");
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            String reply = ask(socket, "c UID FETCH 2 BODY.PEEK[]", "completed\r\n");
            assertThat(reply).doesNotContain("* 1 FETCH");
            return reply.contains("* 3 EXISTS");
        });
        assertThat(ask(socket, "d SEARCH ALL", "completed\r\n")).doesNotContain("FETCH");
        assertThat(ask(socket, "e FETCH 2 FLAGS", "completed\r\n")).contains("* 1 FETCH (FLAGS (\\Flagged");
    }

    @Test
    void tellsOfANewMessageBehindTheContentThatWasAskedForByNumber() throws IOException {
        var message = new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH);
        node.mail.append(account, node.inbox(account).id(), List.of(message));

        String reply = await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> ask(socket, "c FETCH 1 RFC822.HEADER", "completed\r\n"),
                        said -> said.contains("* 3 EXISTS"));

        assertThat(reply).startsWith("* 1 FETCH");
    }

    @Test
    void sendsAnEmptySectionAsALiteralAndBehindTheOtherItems() throws IOException {
        assertThat(ask(socket, "c FETCH 1 (BODY.PEEK[]<9.1> UID)", "completed\r\n"))
                .startsWith("* 1 FETCH (UID 1 BODY[]<9> {0}\r\n)");
    }

    private void deleteTheTrash() {
        node.writeMany(1, _ -> new Command.DeleteMailbox(account, "Trash"));
    }

    private Command destroyTheFirst() {
        return new Command.ChangeEmails(account, List.of(new EmailChange.Destroy(new EmailId(1))));
    }

    private void loseTheLeader() {
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");
    }
}
