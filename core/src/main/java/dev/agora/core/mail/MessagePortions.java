package dev.agora.core.mail;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Turns;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredEmail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reads the messages of a mailbox for {@link ReplicatedMail}, a portion at a time, so that no snapshot of the store is held while a client takes them. Blocks its caller. */
record MessagePortions(Store store, AccountId account, MailboxId mailbox) {
    static final int PORTION = 200;
    /** A portion ends early with so many flags, which take a megabyte at most. */
    private static final int MOST_FLAGS = 3_000;

    /** See {@link MailService#messages}. */
    void visit(UidSet uids, Predicate<MessageRow> visitor) {
        UidSet left = uids;
        int size = PORTION;
        while (!left.isEmpty()) {
            UidSet portion = left.first(size);
            List<MessageRow> rows = store.read(reads -> read(reads, portion));
            for (MessageRow row : rows) {
                Turns.next();
                if (!visitor.test(row)) {
                    return;
                }
            }
            // All rows of a portion are fetched, also when it ends early.
            size = Math.min(PORTION, 2 * rows.size() + 1);
            left = left.without(
                    rows.isEmpty()
                            ? portion
                            : portion.within(1, rows.getLast().uid().value()));
        }
    }

    private List<MessageRow> read(MailReads reads, UidSet portion) {
        List<MessageRow> rows = new ArrayList<>();
        int[] flags = {0};
        reads.messages(account).emails(mailbox, portion, (uid, email) -> {
            rows.add(row(mailbox, uid, email));
            flags[0] += email.keywords().size();
            return flags[0] < MOST_FLAGS;
        });
        return rows;
    }

    static MessageRow row(MailboxId mailbox, Uid uid, StoredEmail email) {
        return new MessageRow(
                uid,
                email.id(),
                email.thread(),
                email.modSeq(mailbox),
                email.flags(mailbox),
                email.content().received(),
                email.in(mailbox).map(StoredEmail.Membership::saved).orElse(Instant.EPOCH),
                email.content().octets(),
                new MessageRow.Source(email.content().blob(), email.content().header()));
    }
}
