package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailboxContent;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.model.Ids;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.session.MailboxView;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.QuickResync;
import dev.agora.core.wire.imap.command.SequenceSet;
import dev.agora.core.wire.imap.encode.MailboxWriter;
import java.util.List;
import java.util.Optional;

/** SELECT and EXAMINE (RFC 9051 §6.3.2), with what changed since the client was here last (RFC 7162 §3.2.5). */
final class SelectCommand {
    private final Client client;

    SelectCommand(Client client) {
        this.client = client;
    }

    void select(ImapCommand.Select select) {
        if (select.resync().isPresent() && !client.enabled.isQresync) {
            client.out.tagged(select.tag(), "BAD QRESYNC was not enabled");
            return;
        }
        closeSelected();
        if (!client.mayTouchMail(select.tag())) {
            return;
        }
        Optional<MailboxInfo> info = client.mailbox(select.tag(), select.mailbox(), "NONEXISTENT");
        if (info.isEmpty()) {
            return;
        }
        // Listening comes before reading: what moves in between is told.
        client.news.listen();
        Optional<MailboxContent> content =
                client.mail.content(client.account(), info.get().id());
        if (content.isEmpty()) {
            client.out.tagged(select.tag(), "NO [NONEXISTENT] No such mailbox");
            return;
        }
        client.enabled.isCondstore |= select.condstore();
        SelectedMailbox mailbox = new SelectedMailbox(client, new MailboxView(content.get(), select.readOnly()));
        client.select(mailbox);
        describe(mailbox, content.get());
        if (client.out.isRev2()) {
            list(content.get().info(), select.denormalized());
        }
        select.resync()
                .filter(resync -> resync.uidValidity() == mailbox.info().uidValidity())
                .ifPresent(resync -> tellSince(mailbox, resync));
        client.out.tagged(select.tag(), select.readOnly() ? "OK [READ-ONLY] Examined" : "OK [READ-WRITE] Selected");
    }

    /** Comes before any NO: commands that the client has sent behind a failed SELECT must not reach the mailbox before (RFC 9051 §6.3.2). */
    void closeSelected() {
        if (client.hasSelected()) {
            client.unselect();
            client.out.untagged("OK [CLOSED] The mailbox before is closed");
        }
    }

    private void describe(SelectedMailbox mailbox, MailboxContent content) {
        mailbox.updates().flagsInUse(content.keywords());
        client.out.untagged(content.uids().size() + " EXISTS");
        mailbox.updates().recent();
        if (!client.out.isRev2() && content.firstUnseen() > 0) {
            client.out.untagged(
                    "OK [UNSEEN " + content.uids().numberOf(new Uid(content.firstUnseen())) + "] First unseen message");
        }
        MailboxInfo info = content.info();
        client.out.untagged("OK [UIDVALIDITY " + info.uidValidity() + "] UIDs are valid");
        client.out.untagged("OK [UIDNEXT " + info.uidNext() + "] Next UID");
        client.out.untagged("OK [HIGHESTMODSEQ " + mailbox.updates().modSeq() + "] Highest position");
        client.out.untagged("OK [MAILBOXID (" + Ids.of(info.id()) + ")] Id of the mailbox");
    }

    private void list(MailboxInfo info, Optional<String> denormalized) {
        List<String> attributes = ListCommand.attributes(info, client.mail.hasChildren(client.account(), info.id()));
        MailboxWriter writer = new MailboxWriter(client.out);
        denormalized.ifPresentOrElse(
                sent -> writer.renamed(attributes, info.name(), sent), () -> writer.list(attributes, info.name()));
    }

    private void tellSince(SelectedMailbox mailbox, QuickResync resync) {
        Position named = new Position(resync.modSeq());
        Position since = client.mail.resumeFrom(named);
        if (since.isAfter(Position.NONE) && !mailbox.info().highestModSeq().isAfter(since)) {
            return; // Programs ask so for each of their folders.
        }
        SequenceSet known = resync.known().orElseGet(SequenceSet::all);
        mailbox.updates().vanishedSince(known, named);
        List<FetchItem> items = mailbox.updates().flagItems(true, false);
        mailbox.messages(mailbox.changedAmong(known.ofUids(mailbox.uids()), since), row -> {
            if (row.modSeq().isAfter(since)) {
                mailbox.updates().flags(row, items);
            }
        });
        mailbox.updates().holdBack();
    }
}
