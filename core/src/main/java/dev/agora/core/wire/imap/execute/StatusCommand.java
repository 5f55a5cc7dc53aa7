package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.StatusItem;
import dev.agora.core.wire.imap.encode.MailboxWriter;
import java.util.List;

/** STATUS (RFC 9051 §6.3.11). */
final class StatusCommand {
    private final Client client;

    StatusCommand(Client client) {
        this.client = client;
    }

    void status(ImapCommand.Status status) {
        if (status.items().contains(StatusItem.HIGHESTMODSEQ)) {
            client.useCondstore();
        }
        client.mailbox(status.tag(), status.mailbox(), "NONEXISTENT").ifPresent(info -> {
            write(info, status.items());
            client.ok(status.tag(), "STATUS");
        });
    }

    /** Writes a STATUS line. */
    void write(MailboxInfo info, List<StatusItem> items) {
        long recent = items.contains(StatusItem.RECENT) ? recent(info) : 0;
        long deletedOctets = items.contains(StatusItem.DELETED_STORAGE) ? deletedOctets(info) : 0;
        new MailboxWriter(client.out).status(info, items, recent, deletedOctets, client.appendLimit);
    }

    private long deletedOctets(MailboxInfo info) {
        long[] octets = {0};
        UidSet deleted = client.mail.withFlag(client.account(), info.id(), "\\Deleted", 1, Uid.MAX);
        client.mail.messages(client.account(), info.id(), deleted, row -> {
            octets[0] += row.octets();
            return !client.connection.isClosing();
        });
        return octets[0];
    }

    private long recent(MailboxInfo info) {
        if (client.hasSelected(info.id())) {
            return client.selected().recent().size();
        }
        long first = client.mail.firstRecent(client.account(), info.id());
        return first >= info.uidNext()
                ? 0
                : client.mail
                        .content(client.account(), info.id())
                        .map(content -> content.uids().within(first, Uid.MAX).size())
                        .orElse(0);
    }
}
