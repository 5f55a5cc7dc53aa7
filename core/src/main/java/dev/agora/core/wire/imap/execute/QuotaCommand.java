package dev.agora.core.wire.imap.execute;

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
        if (!get.root().isEmpty()) {
            client.out.tagged(get.tag(), "NO [NONEXISTENT] No such quota root");
        } else if (client.catchUp(get.tag())) {
            writer.quota(client.mail.storage(client.account()));
            client.ok(get.tag(), "GETQUOTA");
        }
    }

    /** RFC 9208 §4.1.2: the mailbox need not exist. */
    void quotaRoot(ImapCommand.GetQuotaRoot get) {
        if (client.catchUp(get.tag())) {
            writer.quotaRoot(get.mailbox());
            writer.quota(client.mail.storage(client.account()));
            client.ok(get.tag(), "GETQUOTAROOT");
        }
    }
}
