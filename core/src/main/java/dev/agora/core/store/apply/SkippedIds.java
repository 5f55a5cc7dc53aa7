package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;

/**
 * Skips the ids that clients may remember from the cluster whose mail is restored. That cluster went on after its backup, and the same backup may have been
 * restored before, so new ids begin at a number that grows with command time, faster than an account uses ids (ADR 66).
 */
final class SkippedIds {
    /** Part of the log's format. Ids stay below the 16 bits of the shard until the year 2109. */
    private static final long IDS_PER_MILLISECOND = 64;

    private SkippedIds() {}

    /** The number above which new ids lie; 0 in a cluster that has never skipped any. */
    static long read(WriteSet writes) {
        return writes.number(Table.META, Keys.SKIPPED_IDS);
    }

    /** Raises that number, for the accounts that exist and for all that are made later. */
    static OperationResult apply(WriteSet writes, Command.SkipIds command, long nowMillis) {
        long known = Math.max(read(writes), command.highest());
        long skipped = Math.max(known + EpochGap.LEAST, nowMillis * IDS_PER_MILLISECOND);
        writes.put(Table.META, Keys.SKIPPED_IDS, Keys.number(skipped));
        MailReads reads = writes.reads();
        for (AccountId id : reads.ofEachAccount(StoredAccount::id)) {
            StoredAccount account = reads.account(id).orElseThrow();
            StoredAccount.Counters last = account.counters();
            StoredAccount.Counters raised = new StoredAccount.Counters(
                    Math.max(last.mailbox(), skipped),
                    Math.max(last.email(), skipped),
                    last.uidValidity(),
                    last.mailboxes());
            writes.put(Table.ACCOUNTS, Keys.account(account.id()), RowCodec.encode(account.withCounters(raised)));
        }
        return new OperationResult.Done();
    }
}
