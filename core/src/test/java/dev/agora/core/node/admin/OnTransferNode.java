package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.admin.AdminServer;
import dev.agora.core.mail.MailService.NewMail;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.AccountId;
import dev.agora.core.node.CommandLine;
import dev.agora.core.store.command.Command;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a node with two accounts, whose admin socket imports and exports. */
abstract class OnTransferNode {
    static final String ANN = "ann@example.org";
    static final String BOB = "bob@example.org";

    @TempDir
    Path home = Path.of("");

    final CommandLine command = new CommandLine();
    final CompletableFuture<String> refusal = new CompletableFuture<>();
    SingleNodeMail node;
    AdminServer server;

    @BeforeEach
    void start() throws Exception {
        Path data = Files.createDirectories(home.resolve("data"));
        node = new SingleNodeMail(data);
        MailTransfer transfer = new MailTransfer(node.importTarget(), node.mail);
        server = AdminServer.start(
                data,
                new AdminServer.Commands(
                        Map.of(), Map.of(), Map.of("x:Mail/import", transfer::take, "x:Mail/export", transfer::give)),
                (_, _, _, reason) -> reason.ifPresent(refusal::complete));
        node.write(new Command.CreateAccount(ANN, "hash"));
        node.write(new Command.CreateAccount(BOB, "hash"));
    }

    @AfterEach
    void stop() {
        server.close();
        node.close();
    }

    int run(String... arguments) {
        return command.run(home, arguments);
    }

    AccountId account(String address) {
        return node.store.read(reads -> reads.account(address)).orElseThrow().id();
    }

    /** Mailboxes with what their messages are: date, flags, bytes. */
    Map<String, List<String>> content(String address) {
        AccountId account = account(address);
        Map<String, List<String>> content = new TreeMap<>();
        for (MailboxInfo mailbox : node.mail.mailboxes(account)) {
            List<String> messages = new ArrayList<>();
            var uids = node.mail.content(account, mailbox.id()).orElseThrow().uids();
            node.mail.messages(account, mailbox.id(), uids, row -> {
                MessageBytes bytes = node.bodies.read(row.source()).found().orElseThrow();
                byte[] all = new byte[bytes.size()];
                bytes.copy(0, all, 0, all.length);
                return messages.add(
                        row.internalDate() + " " + row.flags() + " " + new String(all, StandardCharsets.ISO_8859_1));
            });
            Collections.sort(messages);
            content.put(mailbox.name(), messages);
        }
        return content;
    }

    void append(String address, String mailbox, String text, Set<String> flags, Instant date) {
        AccountId account = account(address);
        if (node.mail.mailbox(account, mailbox).isEmpty()) {
            assertThat(node.mail.create(account, mailbox, Optional.empty())).isInstanceOf(WriteResult.Done.class);
        }
        MailboxInfo target = node.mail.mailbox(account, mailbox).orElseThrow();
        try (Spool spool = node.spool(text.getBytes(StandardCharsets.ISO_8859_1))) {
            assertThat(node.mail.append(account, target.id(), List.of(new NewMail(spool, flags, date))))
                    .isInstanceOf(WriteResult.Done.class);
        }
    }
}
