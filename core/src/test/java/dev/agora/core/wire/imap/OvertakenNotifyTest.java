package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.MailService;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.Authenticator;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.imap.execute.ImapServices;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** NOTIFY tells of changes that others make while a command of the session runs (RFC 5465 §5). INBOX has one message, and is selected. */
final class OvertakenNotifyTest extends OneImapNode {
    /** Each runs once, when the session has read the changes of its mailbox. */
    private final Queue<Runnable> afterRead = new ConcurrentLinkedQueue<>();

    private Socket socket;

    @Override
    ImapServices services(Authenticator anna) {
        var mail = (MailService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {MailService.class}, (_, method, arguments) -> {
                    Object result = method.invoke(node.mail, arguments);
                    if (method.getName().equals("changes")) {
                        Optional.ofNullable(afterRead.poll()).ifPresent(Runnable::run);
                    }
                    return result;
                });
        return Loopback.services(mail, node.search, anna, sessions, Sources.system());
    }

    @BeforeEach
    void selectTheInbox() throws IOException {
        socket = connect();
        ask(socket, "a LOGIN anna secret\r\nb APPEND INBOX {1+}\r\nx\r\nc SELECT INBOX", "Selected\r\n");
    }

    @AfterEach
    void hangUp() throws IOException {
        socket.close();
    }

    @Test
    void tellsARenamingJustBeforeTheClientCopiesIntoThatMailbox() throws IOException {
        ask(socket, "d NOTIFY SET (personal (MailboxName))", "completed\r\n");
        node.log.before(
                Command.ChangeMessages.class,
                () -> node.writeMany(1, _ -> new Command.RenameMailbox(account, "Trash", "Bin")));

        assertThat(ask(socket, "e COPY 1 Trash", "OLDNAME")).contains("\"Bin\"");
    }

    @Test
    void tellsOfMessagesThatANewMailboxHasAlready() throws IOException {
        ask(socket, "d NOTIFY SET (personal (MessageNew MessageExpunge))", "completed\r\n");
        node.log.before(Command.ChangeMessages.class, () -> {
            node.writeMany(1, _ -> new Command.CreateMailbox(account, "New", ""));
            copyTo("New");
        });

        assertThat(ask(socket, "e STORE 1 +FLAGS (\\Seen)", "UIDVALIDITY"))
                .contains("* STATUS \"New\" (MESSAGES 1 UIDNEXT 2 ");
    }

    @Test
    void tellsOfAMessageThatArrivesWhileNotifyBegins() throws IOException {
        afterRead.add(() -> {
            AtomicBoolean isHeard = new AtomicBoolean();
            try (var _ = node.notifier.listen(account, (_, _) -> isHeard.set(true))) {
                copyTo("INBOX");
                await().untilTrue(isHeard);
            }
        });

        assertThat(ask(socket, "d NOTIFY SET (selected (MessageNew MessageExpunge))", "EXISTS"))
                .endsWith("* 2 EXISTS");
    }

    /** The client cannot tell whether the old flags were sent before its STORE arrived, or after it. */
    @Test
    void endsASilentStoreWithTheFlagsThatItCrossedOnTheWire() throws IOException {
        ask(socket, "d NOTIFY SET (selected (MessageNew MessageExpunge FlagChange))", "completed\r\n");
        var flag = new Command.Change.SetFlags(FlagMode.ADD, List.of("\\Draft"), Optional.empty());
        node.writeMany(
                1, _ -> new Command.ChangeMessages(account, node.inbox(account).id(), UidSet.of(1), flag));
        readUntil(socket, "\\Draft");

        assertThat(ask(socket, "e STORE 1 +FLAGS.SILENT (\\Seen)", "completed\r\n"))
                .contains("\\Seen");
        assertThat(ask(socket, "f STORE 1 -FLAGS.SILENT (\\Seen)", "completed\r\n"))
                .startsWith("f OK");
    }

    @Test
    void tellsAtNoopTheFlagsThatWereNotPushed() throws IOException {
        ask(socket, "d NOTIFY SET (selected (MessageNew MessageExpunge))", "completed\r\n");
        asAnotherClient("STORE 1 +FLAGS (\\Flagged)\r\nd APPEND INBOX {1+}\r\ny");
        readUntil(socket, "2 EXISTS");

        assertThat(ask(socket, "e NOOP", "e OK")).contains("* 1 FETCH (UID 1 FLAGS (\\Flagged");
    }

    @Test
    void hidesNoFlagBehindASilentStoreAfterNotifyNone() throws IOException {
        ask(socket, "d NOTIFY NONE", "completed\r\n");
        asAnotherClient("STORE 1 +FLAGS (\\Flagged)");

        assertThat(ask(socket, "e STORE 1 +FLAGS.SILENT (\\Seen)\r\nf NOOP", "f OK"))
                .contains("\\Flagged");
    }

    @Test
    void answersVanishedWhenOnlyOtherMailboxesAreWatched() throws IOException {
        ask(socket, "d ENABLE QRESYNC\r\ne NOTIFY SET (personal (MailboxName))", "NOTIFY completed\r\n");
        asAnotherClient("MOVE 1 Trash");

        assertThat(ask(socket, "f UID FETCH 1:* FLAGS (CHANGEDSINCE 1 VANISHED)", "f OK"))
                .contains("* VANISHED 1");
    }

    @Test
    void tellsTheSubscriptionOfANewMailbox() throws IOException {
        ask(socket, "d NOTIFY SET (personal (SubscriptionChange))", "completed\r\n");
        node.log.before(Command.ChangeMessages.class, () -> {
            node.writeMany(1, _ -> new Command.CreateMailbox(account, "New", ""));
            node.writeMany(1, _ -> new Command.Subscribe(account, "New", true));
        });

        assertThat(ask(socket, "e STORE 1 +FLAGS (\\Seen)", "\"New\"")).contains("\\Subscribed");
    }

    @Test
    void tellsARenamingWhileTheClientRenamesItsEmptyInbox() throws IOException {
        ask(socket, "d MOVE 1 Junk\r\ne NOTIFY SET (personal (MailboxName))", "NOTIFY completed\r\n");
        node.log.before(
                Command.ChangeMessages.class,
                () -> node.writeMany(1, _ -> new Command.RenameMailbox(account, "Trash", "Bin")));

        assertThat(ask(socket, "f RENAME INBOX Old", "OLDNAME")).contains("\"Bin\"");
    }

    @Test
    void endsASessionThatWantsNoNewsOfItsDeletedMailbox() throws IOException {
        copyTo("Trash");
        ask(socket, "d SELECT Trash\r\ne NOTIFY NONE", "NOTIFY completed\r\n");
        node.mail.delete(account, "Trash");

        assertThat(ask(socket, "f UID SEARCH UNSEEN", "\r\n")).startsWith("* BYE");
    }

    @Test
    void tellsOfItsOwnNewMailboxWhoseNameItCallsGone() throws IOException {
        ask(socket, "d NOTIFY SET (personal (MailboxName))", "completed\r\n");
        node.log.before(
                Command.CreateMailbox.class, () -> node.writeMany(1, _ -> new Command.DeleteMailbox(account, "Trash")));
        ask(socket, "e CREATE Trash", "(\\NonExistent) \"/\" \"Trash\"\r\n");

        assertThat(ask(socket, "f NOOP", "f OK")).contains("\"Trash\"");
    }

    @Test
    void tellsARenamingJustBeforeAnUnsubscribeThatChangesNothing() throws IOException {
        ask(socket, "d NOTIFY SET (personal (MailboxName))", "completed\r\n");
        node.log.before(
                Command.Subscribe.class,
                () -> node.writeMany(1, _ -> new Command.RenameMailbox(account, "Trash", "Bin")));

        assertThat(ask(socket, "e UNSUBSCRIBE nothing", "OLDNAME")).contains("\"Bin\"");
    }

    @Test
    void tellsARenamingBetweenTwoNotifyCommands() throws IOException {
        ask(socket, "d NOTIFY SET (personal (MailboxName))", "completed\r\n");
        afterRead.add(() -> node.writeMany(1, _ -> new Command.RenameMailbox(account, "Trash", "Bin")));

        assertThat(ask(socket, "e NOTIFY SET (personal (MailboxName SubscriptionChange))", "OLDNAME"))
                .contains("\"Bin\"");
    }

    private void asAnotherClient(String commands) throws IOException {
        var _ = talk("a LOGIN anna secret\r\nb SELECT INBOX\r\nc " + commands + "\r\nz LOGOUT\r\n");
    }

    private void copyTo(String name) {
        var copy = new Command.Change.CopyTo(
                node.mail.mailbox(account, name).orElseThrow().id());
        node.writeMany(
                1, _ -> new Command.ChangeMessages(account, node.inbox(account).id(), UidSet.of(1), copy));
    }
}
