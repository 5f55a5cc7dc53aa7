package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.AppendedUids;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.NewMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** APPEND (RFC 9051 §6.3.12) of one message, or of several, all or none (RFC 3502). */
final class AppendCommand {
    private static final String WRAPPED = "UTF8 (";

    private final Client client;
    private final Pipeline pipeline;

    AppendCommand(Client client, Pipeline pipeline) {
        this.client = client;
        this.pipeline = pipeline;
    }

    void append(ImapCommand.Append append) {
        if (append.messages().stream().anyMatch(message -> message.octets().size() == 0)) {
            client.out.tagged(append.tag(), "NO A message without octets cancels the APPEND");
            return;
        }
        client.target(append.tag(), append.mailbox(), "TRYCREATE")
                .ifPresent(mailbox -> append(mailbox, append, pipeline.behind(ImapCommand.Append.class)));
    }

    private void append(MailboxInfo mailbox, ImapCommand.Append append, List<ImapCommand.Append> behind) {
        List<ImapCommand.Append> all =
                Stream.concat(Stream.of(append), behind.stream()).toList();
        WriteResult<AppendedUids> result = write(
                mailbox, all.stream().flatMap(each -> each.messages().stream()).toList());
        if (result instanceof WriteResult.Refused<AppendedUids> && !behind.isEmpty()) {
            append(mailbox, append, List.of()); // Another command's message may be the cause.
            return;
        }
        // News of another mailbox wait: if it was deleted, they would end the session before the message is
        // acknowledged.
        if (client.hasSelected(mailbox.id())
                && result instanceof WriteResult.Done<AppendedUids>(AppendedUids made, var _)) {
            client.news.made(mailbox.id(), made.uids());
            client.news.tellAfterWrite(false);
        }
        client.answerBy(append.tag(), result, "TRYCREATE", made -> {
            acknowledge(all, made);
            pipeline.answered(behind.size());
        });
    }

    /** Gives each command its part of the UIDs, which ascend in the order of the messages. */
    private void acknowledge(List<ImapCommand.Append> commands, AppendedUids made) {
        UidSet rest = made.uids();
        for (ImapCommand.Append command : commands) {
            UidSet own = rest.first(command.messages().size());
            client.out.tagged(command.tag(), "OK [APPENDUID " + made.uidValidity() + " " + own + "] APPEND completed");
            rest = rest.without(own);
        }
    }

    /**
     * After ENABLE UTF8=ACCEPT Python's imaplib sends the words of RFC 6855 §4 inside the literal, where they would be the first line of the header.
     */
    private Spool unwrapped(Spool message) {
        if (!client.out.isUtf8() || !message.startsWith(WRAPPED) || message.octets() <= WRAPPED.length()) {
            return message;
        }
        try (message) {
            Spool inner = client.mail.spool();
            message.copy(WRAPPED.length(), message.octets() - 1, inner);
            return inner;
        }
    }

    private WriteResult<AppendedUids> write(MailboxInfo mailbox, List<NewMessage> messages) {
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
