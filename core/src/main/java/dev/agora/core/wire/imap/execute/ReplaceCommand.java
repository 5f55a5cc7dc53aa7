package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.AppendedUids;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.NewMessage;
import java.util.Optional;

/** REPLACE (RFC 8508): appends a new message and expunges the old one atomically. */
final class ReplaceCommand {
    private final Client client;
    private final SelectedMailbox mailbox;

    ReplaceCommand(Client client) {
        this.client = client;
        this.mailbox = client.selected();
    }

    void replace(ImapCommand.Replace replace) {
        if (mailbox.refusesChange(replace.tag())) {
            return;
        }
        Optional<UidSet> named = mailbox.named(replace);
        if (named.isEmpty()) {
            return;
        }
        if (named.get().isEmpty() || replace.message().octets().size() == 0) {
            client.out.tagged(replace.tag(), "NO There is nothing to replace, or nothing in its place");
            return;
        }
        Optional<MailboxInfo> target = client.target(replace.tag(), replace.mailbox(), "TRYCREATE");
        if (target.isEmpty()) {
            return;
        }
        WriteResult<AppendedUids> result = replace(named.get(), target.get(), replace.message());
        if (result instanceof WriteResult.Done<AppendedUids>(AppendedUids made, var _)) {
            // RFC 8508 §4.3: the client learns of the new message before the old one goes.
            client.out.untagged("OK [APPENDUID " + made.uidValidity() + " " + made.uids() + "] Replacement is there");
            client.news.made(target.get().id(), made.uids());
            client.news.tellAfterWrite(replace.uid());
        }
        client.answer(
                replace.tag(),
                result,
                client.absent(result, target.get()),
                _ -> mailbox.updates().highestModSeq() + "REPLACE completed");
    }

    private WriteResult<AppendedUids> replace(UidSet replaced, MailboxInfo target, NewMessage message) {
        try (Spool spool = message.octets().intoSpool(client.mail::spool)) {
            return client.mail.replace(
                    client.account(),
                    mailbox.id(),
                    replaced.at(1),
                    target.id(),
                    new MailService.NewMail(
                            spool,
                            message.flags(),
                            message.date().orElseGet(client.services.sources().clock()::instant)));
        }
    }
}
