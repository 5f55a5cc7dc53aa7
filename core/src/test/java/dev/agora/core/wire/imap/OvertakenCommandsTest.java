package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that another writer overtakes, or that lose their leader between two writes. INBOX has two messages, and is selected. */
final class OvertakenCommandsTest {
    private static final String UNKNOWN = "* BYE [UNAVAILABLE] Outcome unknown";

    private SingleNodeMail node;
    private AccountId account;
    private ImapServer server;
    private Socket socket;

    @BeforeEach
    void selectTheInbox(@TempDir Path folder) throws IOException {
        node = new SingleNodeMail(folder);
        node.useLatestFormat();
        account = ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
        var message = new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH);
        node.mail.append(account, node.inbox(account).id(), List.of(message, message));
        server = new ImapServer(
                new ImapSettings(Loopback.IMAP, "test", 1000),
                Loopback.services(
                        node.mail,
                        node.search,
                        (name, _) -> new LoginOutcome.Accepted(account, name, "first"),
                        new Sessions(node.notifier),
                        Sources.system()),
                TlsContextSource.none());
        server.start();
        socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("imap").orElseThrow());
        socket.setSoTimeout(30_000);
        ask("a LOGIN anna secret\r\nb SELECT INBOX", "Selected\r\n");
    }

    @AfterEach
    void stop() throws IOException {
        socket.close();
        server.close();
        node.close();
    }

    /** RFC 2180 §4.4.2. */
    @Test
    void copiesAMessageThatIsExpungedBetweenCheckAndWrite() throws IOException {
        node.log.before(Command.ChangeMessages.class, () -> node.writeMany(1, _ -> destroyTheFirst()));

        assertThat(ask("c COPY 1:2 Trash", "completed\r\n")).contains(" 1:2 1:2] COPY");
    }

    /** RFC 9051 §6.4.9. The node learns of the expunge only when it asks the cluster for the target. */
    @Test
    void passesOverAUidThatWasExpungedBeforeTheCopy() throws IOException {
        Operation earlier = new Operation(new OperationId(1, 1), Instant.EPOCH, destroyTheFirst());
        node.log.others.add(CommandCodec.encode(new Entry(Instant.EPOCH, List.of(earlier))));

        assertThat(ask("c UID COPY 1:2 Trash", "completed\r\n")).contains(" 2 1] COPY");
    }

    @Test
    void doesNotDenyADeletionWhoseFirstStepFindsNoLeader() throws IOException {
        node.log.before(Command.Continue.class, this::loseTheLeader);

        assertThat(ask("c DELETE Trash", "\r\n")).startsWith(UNKNOWN);
        assertThat(node.mail.mailbox(account, "Trash")).isEmpty();
    }

    @Test
    void doesNotDenyARenamingOfTheInboxThatMadeItsTarget() throws IOException {
        node.log.before(Command.ChangeMessages.class, this::loseTheLeader);

        assertThat(ask("c RENAME INBOX Old", "\r\n")).startsWith(UNKNOWN);
        assertThat(node.mail.mailbox(account, "Old")).isPresent();
    }

    /** A silent STORE writes a second time for the messages that others have changed meanwhile. */
    @Test
    void doesNotDenyASilentStoreThatChangedSomeMessages() throws IOException {
        Command flagging = new Command.ChangeMessages(
                account,
                node.inbox(account).id(),
                UidSet.of(1),
                new Command.Change.SetFlags(Command.FlagMode.ADD, List.of("\\Flagged"), Optional.empty()));
        node.log.before(Command.ChangeMessages.class, () -> {
            node.writeMany(1, _ -> flagging);
            node.log.before(Command.ChangeMessages.class, this::loseTheLeader);
        });

        assertThat(ask("c STORE 1:2 +FLAGS.SILENT (\\Seen)", "\r\n")).startsWith(UNKNOWN);
        assertThat(node.inbox(account).unseen()).isEqualTo(1);
    }

    @Test
    void admitsThatTheResultOfAVeryLongJobIsForgotten() throws IOException {
        var message = new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH);
        node.mail.append(account, node.inbox(account).id(), Collections.nCopies(500, message));
        ask("c NOOP", "completed\r\n");
        node.log.before(Command.Continue.class, () -> {
            Instant later = node.store.read(MailReads::time).plus(Duration.ofHours(1));
            List<Operation> steps = node.store.read(MailReads::jobs).stream()
                    .map(job -> new Operation(new OperationId(1, 1), later, new Command.Continue(account, job.id())))
                    .toList();
            node.log.others.add(CommandCodec.encode(new Entry(later, steps)));
        });

        assertThat(ask("d COPY 1:* Trash", "\r\n")).startsWith(UNKNOWN);
    }

    private Command destroyTheFirst() {
        return new Command.ChangeEmails(account, List.of(new EmailChange.Destroy(new EmailId(1))));
    }

    private void loseTheLeader() {
        node.log.hasMajority = false;
        node.log.isolation = Optional.of("no majority is in sight");
    }

    private String ask(String line, String end) throws IOException {
        socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
        return Loopback.readUntil(socket.getInputStream(), end);
    }
}
