package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.UidBlock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The mailboxes that one operation touches, with the flags of their messages: changed in memory, written by {@link #write}. Confined to the applying thread. */
final class MailboxRows {
    private final WriteSet writes;
    private final AccountId account;
    private final SortedMap<MailboxId, StoredMailbox> before = new TreeMap<>();
    private final SortedMap<MailboxId, StoredMailbox> now = new TreeMap<>();
    private final Map<Block, UidBlock> blocks = new HashMap<>();

    private record Block(MailboxId mailbox, int number) {}

    MailboxRows(WriteSet writes, AccountId account) {
        this.writes = writes;
        this.account = account;
    }

    /** A mailbox, also one that has lost its name. */
    Optional<StoredMailbox> find(MailboxId id) {
        StoredMailbox open = now.get(id);
        if (open != null) {
            return Optional.of(open);
        }
        byte[] row = writes.get(Table.MAILBOXES, Keys.mailbox(account, id));
        if (row == null) {
            return Optional.empty();
        }
        StoredMailbox read = RowCodec.mailbox(id, row);
        before.put(id, read);
        now.put(id, read);
        return Optional.of(read);
    }

    /** A mailbox that clients see. */
    Optional<StoredMailbox> findNamed(MailboxId id) {
        return find(id).filter(mailbox -> !mailbox.isDropped());
    }

    /** The same, or a refusal. */
    StoredMailbox require(MailboxId id) {
        return findNamed(id).orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "the mailbox does not exist any more"));
    }

    /** Changes a mailbox. Its stored row is read first, so that {@link #write} knows what has changed. */
    void put(StoredMailbox mailbox) {
        var _ = find(mailbox.id());
        now.put(mailbox.id(), mailbox);
    }

    /** Adds a mailbox. Others are looked up by what is written, so it is written at once. */
    void add(StoredMailbox mailbox) {
        writes.put(Table.MAILBOXES, Keys.mailbox(account, mailbox.id()), RowCodec.encode(mailbox));
        now.put(mailbox.id(), mailbox);
    }

    /** Gives out the next UID of a mailbox. */
    Uid nextUid(MailboxId id) {
        StoredMailbox mailbox = require(id);
        StoredMailbox.Uids uids = mailbox.uids();
        if (uids.next() > Uid.MAX) {
            throw new Refusal(Reason.FORBIDDEN, "mailbox '" + mailbox.name() + "' has used up its UIDs: rename it");
        }
        put(mailbox.withUids(new StoredMailbox.Uids(uids.validity(), uids.next() + 1, uids.firstRecent())));
        return new Uid(uids.next());
    }

    /** The flags of the messages around a UID, to be changed in place. */
    UidBlock block(MailboxId mailbox, long uid) {
        return blocks.computeIfAbsent(new Block(mailbox, UidBlock.numberOf(uid)), block -> {
            byte[] row = writes.get(Table.UID_MAPS, Keys.uid(account, mailbox, block.number));
            return row == null ? new UidBlock() : UidBlock.decode(row);
        });
    }

    /** Writes what changed; a mailbox that itself or whose totals changed takes the next position. */
    void write(ChangeLog log) {
        blocks.forEach((block, flags) -> {
            byte[] key = Keys.uid(account, block.mailbox, block.number);
            if (flags.isEmpty()) {
                writes.delete(Table.UID_MAPS, key);
            } else {
                writes.put(Table.UID_MAPS, key, flags.encode());
            }
        });
        now.forEach((id, mailbox) -> {
            StoredMailbox old = before.get(id);
            if (mailbox.equals(old)) {
                return;
            }
            StoredMailbox written = old != null && mailbox.looksLike(old)
                    ? mailbox
                    : moved(mailbox, old != null && mailbox.isAs(old) && isApart(), log);
            writes.put(Table.MAILBOXES, Keys.mailbox(account, id), RowCodec.encode(written));
        });
    }

    private boolean isApart() {
        return writes.hasFormat(LogFormats.MAILBOXES_APART);
    }

    private static StoredMailbox moved(StoredMailbox mailbox, boolean isAsBefore, ChangeLog log) {
        Position at = log.next();
        StoredMailbox.Changes changes = mailbox.changes();
        Position created = changes.created().equals(Position.NONE) ? at : changes.created();
        log.move(
                ChangeType.MAILBOX,
                changes.last(),
                new StoredChange(mailbox.id().value(), at, created, mailbox.isDropped()));
        return mailbox.withChanges(new StoredMailbox.Changes(created, at, at, isAsBefore ? changes.own() : at));
    }
}
