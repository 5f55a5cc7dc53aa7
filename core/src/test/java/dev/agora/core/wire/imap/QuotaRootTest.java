package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An account without a limit; {@code imap/mailboxes.txt} shows one with a limit. */
final class QuotaRootTest {
    /** RFC 9208 §7 has no empty list of resources, and Thunderbird cannot parse one. */
    @Test
    void namesNoQuotaRootOfAnAccountWithoutALimit(@TempDir Path folder) throws IOException {
        try (SingleNodeMail node = new SingleNodeMail(folder);
                ImapServer server = serve(node);
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(),
                        server.boundPort("imap").orElseThrow())) {
            socket.setSoTimeout(30_000);

            String commands = "a LOGIN anna secret\r\nb GETQUOTAROOT INBOX\r\nc GETQUOTA \"\"\r\nd LOGOUT\r\n";
            socket.getOutputStream().write(commands.getBytes(StandardCharsets.US_ASCII));

            assertThat(Loopback.readUntil(socket.getInputStream(), "d OK"))
                    .contains("* QUOTAROOT \"INBOX\"\r\nb OK GETQUOTAROOT completed\r\nc NO [NONEXISTENT]");
        }
    }

    private static ImapServer serve(SingleNodeMail node) {
        AccountId account =
                ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
        ImapServer server = new ImapServer(
                new ImapSettings(Loopback.IMAP, "test", 1000),
                Loopback.services(
                        node.mail,
                        node.search,
                        (name, _) -> new LoginOutcome.Accepted(account, name, "first"),
                        new Sessions(node.notifier),
                        Sources.system()),
                TlsContextSource.none());
        server.start();
        return server;
    }
}
