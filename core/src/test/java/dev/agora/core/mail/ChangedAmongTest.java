package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CHANGEDSINCE reads the messages that changed, not the mailbox. */
class ChangedAmongTest {
    @Test
    void leavesWhatChangedAndAllWhenMostDid(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AccountId account =
                    ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
            MailboxId inbox = node.inbox(account).id();
            UidSet all = UidSet.range(1, 20);
            for (int number = 0; number < all.size(); number++) {
                node.mail.append(
                        account,
                        inbox,
                        List.of(new MailService.NewMail(node.spool(new byte[] {'a'}), Set.of(), Instant.EPOCH)));
            }
            Position since = node.inbox(account).highestModSeq();
            FlagChange seen = new FlagChange(FlagMode.ADD, Set.of("\\Seen"));

            node.mail.store(account, inbox, UidSet.range(7, 8), seen, Optional.empty());
            assertThat(node.mail.changedAmong(account, inbox, all, since)).isEqualTo(UidSet.range(7, 8));

            node.mail.store(account, inbox, UidSet.range(1, 15), seen, Optional.empty());
            assertThat(node.mail.changedAmong(account, inbox, all, since)).isEqualTo(all);
        }
    }

    @Test
    void narrowsALargeMailboxThoughThousandsAreToBePassed(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AccountId account =
                    ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
            MailboxId inbox = node.inbox(account).id();
            IntStream.range(0, 6).forEach(_ -> node.fill(account, 3000, _ -> "a"));
            Position since = node.inbox(account).highestModSeq();

            node.mail.move(account, inbox, UidSet.range(12_001, 17_500), new MailboxId(2));

            assertThat(node.mail
                            .changedAmong(account, inbox, UidSet.range(1, 12_000), since)
                            .size())
                    .isZero();
            assertThat(node.mail.receivedAmong(account, inbox, UidSet.range(9, 12_000), TimeRange.ALL))
                    .as("many UIDs are found by a scan")
                    .contains(UidSet.range(9, 12_000));
        }
    }

    @Test
    void givesUpSoonThoughTheLogNamesOnlyPurgedMessages(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AccountId account =
                    ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
            MailboxId inbox = node.inbox(account).id();
            node.fill(account, 20, _ -> "a");
            Position since = node.inbox(account).highestModSeq();
            node.fill(account, 2000, _ -> "a");
            UidSet later = UidSet.range(21, 2020);
            node.mail.store(account, inbox, later, new FlagChange(FlagMode.ADD, Set.of("\\Deleted")), Optional.empty());
            node.mail.expunge(account, inbox, later);
            await().until(() -> {
                node.write(new Command.Purge(0));
                return node.store
                        .read(reads -> reads.messages(account).from(new EmailId(21), 1))
                        .isEmpty();
            });
            var _ = node.counted.takeRows();

            assertThat(node.mail
                            .changedAmong(account, inbox, UidSet.range(1, 20), since)
                            .size())
                    .isEqualTo(20);
            assertThat(node.counted.takeRows()).isLessThan(100);
        }
    }
}
