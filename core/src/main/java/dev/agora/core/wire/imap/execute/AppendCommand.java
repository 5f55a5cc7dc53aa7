package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.AppendedUids;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.NewMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** APPEND (RFC 9051 §6.3.12) of one message, or of several, all or none (RFC 3502). */
final class AppendCommand {
    private static final String WRAPPED = "UTF8 (";

    private final Client client;

    AppendCommand(Client client) {
        this.client = client;
    }

    void append(ImapCommand.Append append) {
        if (append.messages().stream().anyMatch(message -> message.octets().size() == 0)) {
            client.out.tagged(append.tag(), "NO A message without octets cancels the APPEND");
            return;
        }
        Optional<MailboxInfo> mailbox = client.mailbox(append.tag(), append.mailbox(), "TRYCREATE");
        if (mailbox.isEmpty()) {
            return;
        }
        WriteResult<AppendedUids> result = append(mailbox.get(), append.messages());
        // News of another mailbox wait: if it was deleted, they would end the session before the message is
        // acknowledged.
        if (client.hasSelected(mailbox.get().id())
                && result instanceof WriteResult.Done<AppendedUids>(AppendedUids made, var _)) {
            client.news.made(mailbox.get().id(), made.uids());
            client.news.tellAll(false);
        }
        client.answer(
                append.tag(),
                result,
                "TRYCREATE",
                done -> "[APPENDUID " + done.uidValidity() + " " + done.uids() + "] APPEND completed");
    }

    /**
     * After ENABLE UTF8=ACCEPT Python's imaplib sends the words of RFC 6855 §4 inside the literal, where they would be the first line of the header.
     */
    private Spool unwrapped(Spool message) {
        if (!client.enabled.isUtf8 || !message.startsWith(WRAPPED) || message.octets() <= WRAPPED.length()) {
            return message;
        }
        try (message) {
            Spool inner = client.mail.spool();
            message.copy(WRAPPED.length(), message.octets() - 1, inner);
            return inner;
        }
    }

    private WriteResult<AppendedUids> append(MailboxInfo mailbox, List<NewMessage> messages) {
        Instant now = client.services.sources().clock().instant();
        List<MailService.NewMail> mails = new ArrayList<>();
        try {
            for (NewMessage message : messages) {
                mails.add(new MailService.NewMail(
                        unwrapped(message.octets().intoSpool(client.mail::spool)),
                        message.flags(),
                        message.date().orElse(now)));
            }
            return client.mail.append(client.account(), mailbox.id(), mails);
        } finally {
            mails.forEach(mail -> mail.message().close());
        }
    }
}
