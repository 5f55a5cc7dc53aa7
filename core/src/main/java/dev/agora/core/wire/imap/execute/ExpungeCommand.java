package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.ImapCommand;

/** EXPUNGE, and CLOSE, which expunges without telling (RFC 9051 §6.4.1, §6.4.3). */
final class ExpungeCommand {
    private final Client client;
    private final SelectedMailbox mailbox;

    ExpungeCommand(Client client) {
        this.client = client;
        this.mailbox = client.selected();
    }

    void expunge(ImapCommand.Expunge expunge) {
        if (mailbox.refusesChange(expunge.tag()) || (expunge.uids().isEmpty() && !client.isNewest(expunge.tag()))) {
            return;
        }
        WriteResult<Long> result =
                expunge(expunge.uids().map(mailbox::namedByUid).orElseGet(this::marked));
        if (result instanceof WriteResult.Done<Long>) {
            client.news.tellAfterWrite(expunge.uid());
        }
        client.answer(
                expunge.tag(),
                result,
                "NONEXISTENT",
                count -> (count == 0 ? "" : mailbox.updates().highestModSeq()) + "EXPUNGE completed");
    }

    private WriteResult<Long> expunge(UidSet named) {
        return named.isEmpty()
                ? new WriteResult.Done<>(0L, mailbox.info().highestModSeq())
                : client.mail.expunge(client.account(), mailbox.id(), named);
    }

    /** Also those that the client was not told of yet. */
    private UidSet marked() {
        return client.mail.withFlag(client.account(), mailbox.id(), "\\Deleted", 1, Uid.MAX);
    }

    void close(ImapCommand.Close close) {
        boolean isReadOnly = mailbox.view().isReadOnly();
        if (!isReadOnly && !client.isNewest(close.tag())) {
            return;
        }
        WriteResult<Long> result = expunge(isReadOnly ? UidSet.EMPTY : marked());
        if (result instanceof WriteResult.Refused<Long> refused && refused.reason() == Reason.NOT_FOUND) {
            result = expunge(UidSet.EMPTY); // The mailbox was deleted meanwhile, with these messages.
        }
        if (client.answer(close.tag(), result, "NONEXISTENT", _ -> "CLOSE completed")) {
            client.unselect();
        }
    }
}
