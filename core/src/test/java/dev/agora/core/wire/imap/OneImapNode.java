package dev.agora.core.wire.imap;

import static org.awaitility.Awaitility.await;

import dev.agora.core.config.ImapConfig;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.ReplicatedMail;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.wire.imap.execute.ImapServices;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an IMAP server over a store on disk, with the account anna, and speaks to it over real sockets. */
abstract class OneImapNode {
    @TempDir
    Path folder = Path.of("");

    SingleNodeMail node;
    AccountId account;
    Sessions sessions;
    private ImapServer server;

    @BeforeEach
    void start() {
        start(new SingleNodeMail(folder));
    }

    final void start(SingleNodeMail made) {
        node = made;
        node.useLatestFormat();
        account = ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
        node.write(new Command.SetQuota("anna", 10_240));
        sessions = new Sessions(node.notifier);
        Authenticator anna = (name, password) -> password.equals("secret")
                ? new LoginOutcome.Accepted(account, name, "first")
                : new LoginOutcome.Denied();
        server = new ImapServer(settings(), services(anna), tls());
        server.start();
    }

    TlsContextSource tls() {
        return TlsContextSource.none();
    }

    ImapConfig settings() {
        return Loopback.imap(1_000_000, ImapConfig.LOGIN_LIMIT);
    }

    /** What the server works with; a test may put its own in. */
    ImapServices services(Authenticator anna) {
        return Loopback.services(node.mail, node.search, anna, sessions, Sources.system());
    }

    @AfterEach
    void stop() {
        server.close();
        node.close();
    }

    /** Waits until the first message is not recent on another node. */
    void awaitAnnounced() {
        MailService other = new ReplicatedMail(node.store, node.writer, node.bodies, Optional::empty);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> other.firstRecent(account, node.inbox(account).id()) == 2);
    }

    /** Another node flags the first message; this one has not applied that yet. */
    void flagElsewhere() {
        node.log.commitElsewhere(new Command.ChangeMessages(
                account,
                node.inbox(account).id(),
                UidSet.range(1, 1),
                new Command.Change.SetFlags(FlagMode.ADD, List.of("\\Flagged"), Optional.empty())));
    }

    /** Another node copies the first message within the inbox; this one has not applied that yet. */
    void copyElsewhere() {
        MailboxId inbox = node.inbox(account).id();
        node.log.commitElsewhere(
                new Command.ChangeMessages(account, inbox, UidSet.range(1, 1), new Command.Change.CopyTo(inbox)));
    }

    Socket connect() throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("imap").orElseThrow());
        socket.setSoTimeout(30_000);
        return socket;
    }

    String talk(String text) throws IOException {
        try (Socket socket = connect()) {
            send(socket, text);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static void send(Socket socket, String text) throws IOException {
        send(socket.getOutputStream(), text);
    }

    static void send(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Sends a line, and returns the reply up to and with {@code end}. */
    static String ask(Socket socket, String line, String end) throws IOException {
        send(socket, line + "\r\n");
        return readUntil(socket, end);
    }

    static String readUntil(Socket socket, String end) throws IOException {
        return Loopback.readUntil(socket.getInputStream(), end);
    }
}
