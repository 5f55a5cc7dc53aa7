package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.FlagChange;
import dev.agora.core.mail.FlagsStored;
import dev.agora.core.mail.MessageRow;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MessageSet;
import dev.agora.core.wire.imap.command.SequenceSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One FETCH (RFC 9051 §6.4.5, RFC 7162 §3.1.4, §3.2.6). Confined to its connection. */
final class FetchCommand {
    /** So many messages get {@code \Seen} before they are sent, in one commit. If the node dies meanwhile, they keep it. */
    private static final int MARKED_AHEAD = 250;

    private final Client client;
    private final SelectedMailbox mailbox;
    private final MessageTelling telling;
    private final ImapCommand.Fetch fetch;

    /** Only messages that changed after it are fetched. */
    private final Position since;

    /** Whether messages get {@code \Seen}. It ends with a write that fails, so that reading waits for one timeout only. */
    private boolean setsSeen;

    /** The positions that the last write of {@code \Seen} gave. */
    private List<PositionRange> marks = List.of();

    FetchCommand(Client client, ImapCommand.Fetch fetch) {
        this.client = client;
        this.mailbox = client.selected();
        this.telling = new MessageTelling(client, mailbox);
        this.fetch = fetch;
        this.since = fetch.changedSince().isPresent()
                ? client.mail.resumeFrom(new Position(fetch.changedSince().getAsLong()))
                : Position.NONE;
        this.setsSeen = !mailbox.view().isReadOnly() && fetch.items().stream().anyMatch(FetchItem::setsSeen);
    }

    void fetch() {
        if (fetch.vanished() && !client.enabled.isQresync) {
            client.out.tagged(fetch.tag(), "BAD QRESYNC was not enabled");
            return;
        }
        Optional<UidSet> named = mailbox.named(fetch.tag(), fetch.set(), fetch.uid());
        if (named.isEmpty()) {
            return;
        }
        if (fetch.items().contains(FetchItem.Simple.MODSEQ)) {
            client.useCondstore();
        }
        if (fetch.vanished() && fetch.set() instanceof MessageSet.Named(SequenceSet uids)) {
            mailbox.updates()
                    .vanishedSince(uids, new Position(fetch.changedSince().orElseThrow()));
        }
        UidSet wanted = fetch.page().map(page -> page.of(named.get())).orElse(named.get());
        if (fetch.changedSince().isPresent()
                || !new FlagFetch(client, telling.plan(fetch.items()).items()).tell(wanted)) {
            readAndTell(wanted);
        }
        client.news.tellAfter(fetch);
        client.out.tagged(fetch.tag(), telling.reply());
    }

    private void readAndTell(UidSet wanted) {
        UidSet left = mailbox.changedAmong(wanted, since);
        while (!left.isEmpty() && !client.connection.isClosing()) {
            UidSet portion = setsSeen ? left.first(MARKED_AHEAD) : left;
            markAndTell(portion);
            left = left.without(portion);
        }
    }

    private void markAndTell(UidSet portion) {
        UidSet marked = setsSeen ? markSeen(portion) : UidSet.EMPTY;
        MessageTelling.Plan asked = telling.plan(fetch.items());
        MessageTelling.Plan newlySeen = setsSeen ? telling.plan(itemsWithFlags()) : asked;
        UidSet.Builder sent = new UidSet.Builder();
        try {
            mailbox.withContents(portion, message -> {
                boolean isMarked = marked.contains(message.row().uid());
                if (isChanged(message.row()) && telling.tell(message, isMarked ? newlySeen : asked) && isMarked) {
                    sent.add(message.row().uid().value());
                }
            });
        } finally {
            unmark(marked.without(sent.build()));
        }
    }

    /** Takes {@code \Seen} from messages that could not be read, or before which the connection ended. When that fails too, the client is told that they have it. */
    private void unmark(UidSet unread) {
        // Without the positions of its own write, it cannot tell its marks from those of others.
        UidSet own = setsSeen && !unread.isEmpty() ? unread.without(seenByOthers(unread)) : unread;
        if (!own.isEmpty() && shown(storeSeen(FlagMode.REMOVE, own)).isEmpty()) {
            Updates updates = mailbox.updates();
            mailbox.messages(unread, row -> updates.flags(row, updates.flagItems(fetch.uid(), false)));
        }
    }

    /** Those that another client had marked just before this one, and that must stay so. */
    private UidSet seenByOthers(UidSet uids) {
        UidSet.Builder others = new UidSet.Builder();
        try {
            client.mail.messages(client.account(), mailbox.id(), uids, row -> {
                if (marks.stream().allMatch(own -> own.first().isAfter(row.modSeq()))) {
                    others.add(row.uid().value());
                }
                return true; // Also when the connection has ended.
            });
            return others.build();
        } catch (UnavailableException unknown) {
            return UidSet.EMPTY; // A mail that wrongly looks unread does less harm than one that wrongly looks read.
        }
    }

    private boolean isChanged(MessageRow row) {
        return row.modSeq().isAfter(since);
    }

    private List<FetchItem> itemsWithFlags() {
        List<FetchItem> items = new ArrayList<>(fetch.items());
        mailbox.updates().flagItems(false, false).stream()
                .filter(item -> !fetch.items().contains(item))
                .forEach(items::add);
        return items;
    }

    /** Those that CHANGEDSINCE lets through. */
    private UidSet changedOf(UidSet uids) {
        if (fetch.changedSince().isEmpty()) {
            return uids;
        }
        UidSet.Builder changed = new UidSet.Builder();
        mailbox.messages(uids, row -> {
            if (isChanged(row)) {
                changed.add(row.uid().value());
            }
        });
        return changed.build();
    }

    /** Sets {@code \Seen}, and returns the messages that may have got it. Reading goes on after a failure. */
    private UidSet markSeen(UidSet named) {
        UidSet unseen = changedOf(named.without(mailbox.withFlag(named, "\\Seen")));
        if (unseen.isEmpty()) {
            return unseen;
        }
        WriteResult<FlagsStored> result = storeSeen(FlagMode.ADD, unseen);
        Optional<List<PositionRange>> given = shown(result);
        setsSeen = given.isPresent();
        marks = given.orElse(List.of());
        mailbox.view().know(marks);
        return result instanceof WriteResult.Done<?> || result instanceof WriteResult.Unknown<?>
                ? unseen
                : UidSet.EMPTY;
    }

    private WriteResult<FlagsStored> storeSeen(FlagMode mode, UidSet uids) {
        return client.mail.store(
                client.account(), mailbox.id(), uids, new FlagChange(mode, Set.of("\\Seen")), Optional.empty());
    }

    /** The positions that a write gave; empty when it failed, or this node does not show it. */
    private Optional<List<PositionRange>> shown(WriteResult<FlagsStored> result) {
        return result instanceof WriteResult.Done<FlagsStored> done && client.showsOwn(done)
                ? Optional.of(done.value().own())
                : Optional.empty();
    }
}
