package dev.agora.core.mail.importing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.UidSet;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.row.BlockChange;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import into a cluster that has moved on: it has forgotten fingerprints or leaders, or has deleted a mailbox. */
class LateImportTest {
    private static final String ANN = "ann@example.org";

    @TempDir
    private Path home = Path.of("");

    @Test
    void storesOnlyWhatTheAccountLacksAWeekLater() throws IOException {
        try (SingleNodeMail old = new SingleNodeMail(home.resolve("old"))) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            List.of("copied", "moved", "marked as deleted").forEach(text -> old.deliver(ANN, text));
            change(old, 1, new Command.Change.CopyTo(mailbox(old, "INBOX")));
        }
        try (SingleNodeMail kept = new SingleNodeMail(home.resolve("kept"))) {
            assertThat(run(kept)).contains("4 messages stored");
            change(kept, 2, new Command.Change.MoveTo(mailbox(kept, "Archive")));
            change(kept, 3, new Command.Change.SetFlags(FlagMode.ADD, List.of("\\Deleted"), Optional.empty()));
            Instant later = WallClock.system().instant().plus(Duration.ofDays(7));
            Operation any = new Operation(new OperationId(1, 1), later, new Command.SetQuota(ANN, 0));
            assertThat(kept.log.submit(CommandCodec.encode(new Entry(later, List.of(any)))))
                    .isCompleted();

            assertThat(run(kept)).contains("1 messages stored, 3 were there");
        }
    }

    @Test
    void bringsBackNothingUnaskedFromADirectoryWhoseLeadersAreForgotten() throws IOException {
        try (SingleNodeMail old = new SingleNodeMail(home.resolve("old"))) {
            old.write(new Command.CreateAccount(ANN, "hash"));
        }
        UnusedReplica old = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());
        History later = new History(
                LongStream.range(100, 2000)
                        .mapToObj(term -> new History.Run(term, 0, term, term))
                        .toList(),
                2000);
        try (SingleNodeMail kept = new SingleNodeMail(home.resolve("kept"))) {
            DirectoryImport work = new DirectoryImport(kept.importTarget(), Progress.NONE);

            assertThat(work.run(old, Optional.of(later))).startsWith("nothing was taken");
            assertThat(work.again().run(old, Optional.of(later)))
                    .as("a restore")
                    .startsWith("nothing was taken");
            assertThat(work.ofAnyAge().run(old, Optional.of(later))).startsWith("1 accounts made");
        }
    }

    @Test
    void bringsBackNoBlockThatItsOwnClusterMayHaveLifted() throws IOException {
        Instant now = WallClock.system().instant();
        try (SingleNodeMail old = new SingleNodeMail(home.resolve("old"))) {
            old.write(block("192.0.2.1/32", now.minus(Duration.ofDays(8))));
            old.write(block("192.0.2.2/32", now.minus(Duration.ofDays(6))));
        }
        UnusedReplica old = new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty());
        try (SingleNodeMail kept = new SingleNodeMail(home.resolve("kept"))) {
            kept.write(new Command.CreateAccount(ANN, "hash"));
            DirectoryImport work = new DirectoryImport(kept.importTarget(), Progress.NONE);

            work.run(old, Optional.of(new History(List.of(new History.Run(1, 0, 99, 99)), 1)));
            assertThat(kept.store.read(MailReads::blocks))
                    .extracting(BlockChange::range)
                    .containsExactly("192.0.2.2/32");
            assertThat(work.leftOut()).isOne();

            work.run(old, Optional.empty());
            assertThat(kept.store.read(MailReads::blocks))
                    .as("of another cluster")
                    .hasSize(2);
        }
    }

    private static Command block(String range, Instant saidAt) {
        return new Command.ChangeBlock(
                new BlockChange(range, true, BlockChange.FOREVER, "abuse", BlockChange.versionAt(saidAt)));
    }

    @Test
    void storesMailInItsOtherMailboxWhenOneIsDeletedMeanwhile() throws IOException {
        try (SingleNodeMail old = new SingleNodeMail(home.resolve("old"))) {
            old.write(new Command.CreateAccount(ANN, "hash"));
            old.deliver(ANN, "labelled");
            change(old, 1, new Command.Change.CopyTo(mailbox(old, "Archive")));
        }
        try (SingleNodeMail kept = new SingleNodeMail(home.resolve("kept"))) {
            kept.log.before(
                    Command.Append.class,
                    () -> kept.log.commitElsewhere(new Command.DeleteMailbox(ann(kept), "Archive")));

            assertThat(run(kept)).contains("1 messages stored");
        }
    }

    private String run(SingleNodeMail kept) throws IOException {
        return new DirectoryImport(kept.importTarget(), Progress.NONE)
                .run(new UnusedReplica(home.resolve("old"), new ClusterId(1, 2), Optional.empty()), Optional.empty());
    }

    private static void change(SingleNodeMail node, int uid, Command.Change change) {
        node.write(new Command.ChangeMessages(ann(node), mailbox(node, "INBOX"), UidSet.of(uid), change));
    }

    private static MailboxId mailbox(SingleNodeMail node, String name) {
        return node.mail.mailbox(ann(node), name).orElseThrow().id();
    }

    private static AccountId ann(SingleNodeMail node) {
        return node.store.read(reads -> reads.account(ANN)).orElseThrow().id();
    }
}
