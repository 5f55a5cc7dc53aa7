package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.StorageUse;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.encode.MailboxWriter;

/** GETQUOTA and GETQUOTAROOT (RFC 9208 §4.1). All mailboxes of an account share one bound, whose name is empty. */
final class QuotaCommand {
    private final Client client;
    private final MailboxWriter writer;

    QuotaCommand(Client client) {
        this.client = client;
        this.writer = new MailboxWriter(client.out);
    }

    void quota(ImapCommand.GetQuota get) {
        if (!client.catchUp(get.tag())) {
            return;
        }
        StorageUse use = client.mail.storage(client.account());
        if (get.root().isEmpty() && use.quota().isPresent()) {
            writer.quota(use);
            client.ok(get.tag(), "GETQUOTA");
        } else {
            client.out.tagged(get.tag(), "NO [NONEXISTENT] No such quota root");
        }
    }

    /** RFC 9208 §4.1.2: the mailbox need not exist. */
    void quotaRoot(ImapCommand.GetQuotaRoot get) {
        if (client.catchUp(get.tag())) {
            writer.quotaRoot(get.mailbox(), client.mail.storage(client.account()));
            client.ok(get.tag(), "GETQUOTAROOT");
        }
    }
}
