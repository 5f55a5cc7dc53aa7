package dev.agora.core.role;

import dev.agora.core.model.AccountId;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.wireformat.store.TotalsRow;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster's totals of accounts, messages and octets. One node counts it for all once an hour, since reading each
 * mailbox is more than a request for metrics may cost. Immutable.
 *
 * @param messages of all mailboxes; one in two mailboxes counts twice
 * @param octets of all messages, those of an account each once
 * @param nearlyFull accounts that use nine tenths of their quota or more
 */
public record ClusterTotals(long accounts, long messages, long octets, long nearlyFull) {
    private static final String OBJECT = "Totals";
    private static final Duration PERIOD = Duration.ofHours(1);
    private static final double NEARLY = 0.9;

    /** The task that counts. */
    public static Task task(Store store) {
        return new Task(TaskName.METRICS_CALCULATE, PERIOD, Task.Runners.ONE_REPLICA, tenure -> run(store, tenure));
    }

    private static String run(Store store, Tenure tenure) throws IOException {
        ClusterTotals now = new ClusterTotals(0, 0, 0, 0);
        for (Map.Entry<AccountId, StoredAccount.Storage> account :
                store.read(reads -> reads.ofEachAccount(each -> Map.entry(each.id(), each.storage())))) {
            now = now.with(
                    account.getValue(),
                    store.read(reads -> reads.mailboxes(account.getKey())).stream()
                            .mapToLong(mailbox -> mailbox.totals().messages())
                            .sum());
        }
        if (!Optional.of(now).equals(store.read(ClusterTotals::last))) {
            var _ = tenure.write(new Command.PutSetting(OBJECT, now.encode()));
        }
        return now.accounts + " accounts with " + now.messages + " messages, " + now.octets + " octets";
    }

    private ClusterTotals with(StoredAccount.Storage storage, long more) {
        boolean isNearlyFull = storage.quota() > 0 && storage.octets() >= NEARLY * storage.quota();
        return new ClusterTotals(
                accounts + 1, messages + more, octets + storage.octets(), nearlyFull + (isNearlyFull ? 1 : 0));
    }

    /** What was counted last; empty before the first time. */
    public static Optional<ClusterTotals> last(MailReads reads) {
        return reads.setting(OBJECT)
                .map(bytes -> RowCodec.open(TotalsRow.parser(), bytes))
                .map(row ->
                        new ClusterTotals(row.getAccounts(), row.getMessages(), row.getOctets(), row.getNearlyFull()));
    }

    private byte[] encode() {
        return RowCodec.seal(TotalsRow.newBuilder()
                .setAccounts(accounts)
                .setMessages(messages)
                .setOctets(octets)
                .setNearlyFull(nearlyFull)
                .build());
    }
}
