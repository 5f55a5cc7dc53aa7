package dev.agora.core.mail.objects;

import dev.agora.core.mail.index.KeywordIndex;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Turns;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredMailbox;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the messages that have a keyword, for {@link AccountView}. It looks only into the mailboxes whose rows name it, and there only at what has changed since the
 * node's {@link KeywordIndex} was made. Confined to one read.
 */
record KeywordLookup(MailReads reads, StoredAccount account, String keyword, MailboxIndexes indexes) {
    /** Each may cost some calls of a front end. With more, a walk along the account's list is no slower. */
    private static final int MOST_MAILBOXES = 100;

    /** Up to so many messages are read sooner than the account's log of changes. */
    private static final int FEW_MESSAGES = 200;

    /** In one mailbox, or in all. Empty when too many may have it, when first indexes would read more than {@code mostRead} messages, or when one is being deleted: its row names no further keywords. */
    Optional<FlaggedEmails> find(Optional<MailboxId> among, long mostRead) {
        List<StoredMailbox> mailboxes = new ArrayList<>();
        reads.mailboxRows(account.id(), among, mailbox -> {
            Turns.next();
            if (mailbox.isDropped() || (mailbox.totals().messages() > 0 && mailbox.mayHave(keyword))) {
                mailboxes.add(mailbox);
            }
            return mailboxes.size() <= MOST_MAILBOXES;
        });
        if (mailboxes.size() > MOST_MAILBOXES || mailboxes.stream().anyMatch(StoredMailbox::isDropped)) {
            return Optional.empty();
        }
        long epoch = reads.epoch();
        long unread = mailboxes.stream()
                .filter(mailbox -> !indexes.hasKeyword(name(epoch, mailbox), keyword))
                .mapToLong(mailbox -> mailbox.totals().messages())
                .sum();
        if (unread > mostRead) {
            return Optional.empty();
        }
        Map<MailboxId, UidSet> found = new HashMap<>();
        for (StoredMailbox mailbox : mailboxes) {
            found.put(
                    mailbox.id(), indexes.withKeyword(name(epoch, mailbox), keyword, known -> update(known, mailbox)));
        }
        return Optional.of(new FlaggedEmails(messages(), found));
    }

    private MailboxIndexes.Mailbox name(long epoch, StoredMailbox mailbox) {
        return new MailboxIndexes.Mailbox(
                epoch, account.id(), mailbox.id(), mailbox.uids().validity());
    }

    private KeywordIndex update(KeywordIndex known, StoredMailbox mailbox) {
        Position changed = mailbox.changes().messages();
        if (known.changed().equals(changed)) {
            return new KeywordIndex(changed, account.position(), known.uids());
        }
        MailboxId id = mailbox.id();
        UidSet all = new FlaggedEmails(messages(), Optional.of(id), Set.of(), Set.of()).in(id);
        // Another query may have made the index from a later snapshot.
        boolean isOlder = known.asOf().isAfter(Position.NONE) && changed.isAfter(known.changed());
        UidSet unsure = isOlder && all.size() > FEW_MESSAGES ? messages().changedAmong(id, all, known.asOf()) : all;
        return new KeywordIndex(
                changed,
                account.position(),
                known.uids().and(all).without(unsure).or(having(id, unsure)));
    }

    private UidSet having(MailboxId mailbox, UidSet some) {
        UidSet.Builder found = new UidSet.Builder();
        messages().emailsInTurns(mailbox, some, (uid, email) -> {
            Turns.next();
            if (email.keywords().stream().anyMatch(keyword::equalsIgnoreCase)) {
                found.add(uid.value());
            }
            return true;
        });
        return found.build();
    }

    private MessageReads messages() {
        return reads.messages(account.id());
    }
}
