package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.Ids;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.Reason;
import dev.agora.core.wire.imap.command.ImapCommand;
import java.util.Optional;

/** CREATE, DELETE, RENAME, SUBSCRIBE and UNSUBSCRIBE (RFC 9051 §6.3.4 to §6.3.8). */
final class MailboxCommands {

    private final Client client;

    MailboxCommands(Client client) {
        this.client = client;
    }

    void create(ImapCommand.Create create) {
        if (create.uses().size() > 1) {
            client.out.tagged(
                    create.tag(), "NO [USEATTR] A mailbox may have one special use of " + ImapCommand.Create.USES);
            return;
        }
        Optional<String> role = create.uses().stream().findFirst().map(use -> LinearText.lower(use.substring(1)));
        WriteResult<MailboxInfo> result = client.news.own(client.mail.create(client.account(), create.mailbox(), role));
        if (result instanceof WriteResult.Refused<MailboxInfo>(Reason reason, String text)
                && reason == Reason.EXISTS
                && role.isPresent()
                && client.mail.mailbox(client.account(), create.mailbox()).isEmpty()) {
            client.out.tagged(create.tag(), "NO [USEATTR] " + text); // RFC 6154 §3: the name is free, the use is not.
            return;
        }
        client.answer(
                create.tag(),
                result,
                "NONEXISTENT",
                made -> "[MAILBOXID (" + Ids.of(made.id()) + ")] CREATE completed");
    }

    void delete(ImapCommand.Delete delete) {
        client.answer(
                delete.tag(),
                client.mail.delete(client.account(), delete.mailbox()),
                "NONEXISTENT",
                _ -> "DELETE completed");
    }

    void rename(ImapCommand.Rename rename) {
        WriteResult<MailboxInfo> result = client.mail.rename(client.account(), rename.from(), rename.to());
        // Renaming INBOX ends with a move. If that finds no message, it has the position of another client's change.
        boolean isInbox = rename.from().equalsIgnoreCase("INBOX");
        client.answer(rename.tag(), isInbox ? result : client.news.own(result), "NONEXISTENT", _ -> "RENAME completed");
    }

    void subscribe(ImapCommand.Subscribe subscribe) {
        setSubscribed(subscribe.tag(), subscribe.mailbox(), true, "SUBSCRIBE completed");
    }

    void unsubscribe(ImapCommand.Unsubscribe unsubscribe) {
        setSubscribed(unsubscribe.tag(), unsubscribe.mailbox(), false, "UNSUBSCRIBE completed");
    }

    private void setSubscribed(String tag, String mailbox, boolean isSubscribed, String completed) {
        var result = client.mail.subscribe(client.account(), mailbox, isSubscribed);
        client.answer(tag, client.news.ownSubscription(mailbox, result), "NONEXISTENT", _ -> completed);
    }
}
