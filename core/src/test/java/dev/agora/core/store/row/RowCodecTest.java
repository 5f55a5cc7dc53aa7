package dev.agora.core.store.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Metadata;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.Reason;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.Golden;
import dev.agora.core.store.command.Job;
import dev.agora.core.store.command.JobCodec;
import dev.agora.core.store.command.JobProgress;
import dev.agora.core.store.command.MetadataCodec;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.TaskCodec;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rows of the store keep their bytes over versions. */
class RowCodecTest {
    private static final AccountId ACCOUNT = new AccountId(3);
    private static final MailboxId MAILBOX = new MailboxId(5);
    private static final EmailId EMAIL = new EmailId(9);
    private static final ThreadId THREAD = new ThreadId(8);

    private static StoredAccount account() {
        return new StoredAccount(
                ACCOUNT,
                new StoredAccount.Addresses("ann@example.org", List.of("anna@example.org"), "ann@example.org"),
                "!hash",
                new StoredAccount.Positions(new Position(99), Map.of(ChangeType.EMAIL, new Position(98))),
                new StoredAccount.Counters(5, 9, 1_700_000_000, 4),
                new StoredAccount.Storage(5_000_000_000L, 6_000_000_000L));
    }

    private static StoredMailbox mailbox() {
        return new StoredMailbox(
                MAILBOX,
                Optional.of(new MailboxId(4)),
                "Büro",
                "sent",
                0,
                true,
                new StoredMailbox.Uids(1_700_000_000, Uid.MAX + 1, 7),
                new StoredMailbox.Changes(new Position(1), new Position(2), new Position(3), new Position(2)),
                new StoredMailbox.Totals(10, 9, 8, 7, 6, 5, 4),
                Flags.of(List.of("todo")));
    }

    private static Metadata metadata() {
        return new Metadata(
                Optional.of(MAILBOX), "/shared/comment", new Position(3), Optional.of(new byte[] {'h', 'i'}));
    }

    private static StoredEmail email() {
        byte[] digest = new byte[BlobId.BYTES];
        Arrays.fill(digest, (byte) 7);
        return new StoredEmail(
                EMAIL,
                THREAD,
                new StoredEmail.Content(BlobId.of(digest), new byte[] {'x'}, 100, Instant.ofEpochMilli(-1)),
                Flags.of(List.of("\\Seen", "todo")),
                new StoredEmail.Changes(new Position(1), new Position(2), new Position(4), new Position(3), 5),
                new TreeMap<>(Map.of(
                        MAILBOX,
                        new StoredEmail.Membership(new Uid(Uid.MAX), true, new Position(4), Instant.ofEpochMilli(1)))));
    }

    private static StoredThread thread() {
        return new StoredThread(
                THREAD,
                new Position(1),
                new Position(2),
                3,
                new TreeMap<>(Map.of(MAILBOX, new StoredThread.Share(3, 1))));
    }

    private static UidBlock block() {
        UidBlock block = new UidBlock();
        block.put(new Uid(1025), Flags.of(List.of("\\Seen", "\\Deleted", "todo")));
        block.put(new Uid(2047), Flags.of(List.of()));
        return block;
    }

    private static StoredTask task() {
        Instant now = Instant.ofEpochMilli(1_700_000_000_000L);
        return StoredTask.claimed("purge.accounts", Optional.empty(), new NodeId(2), new BootId(3, -4), now)
                .reported(Optional.empty(), now)
                .reported(Optional.of(new StoredTask.Outcome(true, "no leader")), now.plusSeconds(1));
    }

    private static Map<String, byte[]> rows() {
        var result = new OperationResult.MessagesChanged(
                7,
                UidSet.of(1, 2),
                UidSet.of(8, 9),
                UidSet.of(5),
                List.of(new PositionRange(new Position(1), new Position(2))),
                3);
        var refusal = new OperationResult.Refused(Reason.OVER_QUOTA, "full");
        return Map.ofEntries(
                Map.entry("account", RowCodec.encode(account())),
                Map.entry("mailbox", RowCodec.encode(mailbox())),
                Map.entry("email", EmailCodec.encode(email())),
                Map.entry("thread", EmailCodec.encode(thread())),
                Map.entry("uid-block", block().encode()),
                Map.entry("job-account", JobCodec.encode(new Job.DropAccount(ACCOUNT))),
                Map.entry("job-mailbox", JobCodec.encode(new Job.DropMailbox(ACCOUNT, MAILBOX))),
                Map.entry("job-progress", JobCodec.encode(new JobProgress(77, result))),
                Map.entry("job-undo", JobCodec.encode(new Job.UndoCopy(ACCOUNT, MAILBOX, result.made(), refusal))),
                Map.entry("metadata", MetadataCodec.encode(metadata())),
                Map.entry("task", TaskCodec.encode(task())));
    }

    @Test
    void writesTheBytesOfTheGoldenFile() throws IOException {
        Map<String, String> written = new TreeMap<>();
        rows().forEach((name, row) -> written.put(name, HexFormat.of().formatHex(row)));

        assertThat(written)
                .as("rows changed: stores of this version could not be read any more")
                .isEqualTo(Golden.read("rows.golden"));
    }

    @Test
    void readsWhatItWrote() throws IOException {
        Map<String, String> golden = Golden.read("rows.golden");
        byte[] account = HexFormat.of().parseHex(golden.get("account"));
        byte[] mailbox = HexFormat.of().parseHex(golden.get("mailbox"));
        byte[] thread = HexFormat.of().parseHex(golden.get("thread"));

        assertThat(RowCodec.account(ACCOUNT, account)).isEqualTo(account());
        assertThat(RowCodec.mailbox(MAILBOX, mailbox)).isEqualTo(mailbox());
        assertThat(EmailCodec.thread(THREAD, thread)).isEqualTo(thread());
        assertThat(TaskCodec.decode(Keys.task("purge.accounts"), HexFormat.of().parseHex(golden.get("task"))))
                .isEqualTo(task());
        for (String name :
                List.of("email", "uid-block", "job-account", "job-mailbox", "job-progress", "job-undo", "metadata")) {
            byte[] row = HexFormat.of().parseHex(golden.get(name));
            byte[] again = switch (name) {
                case "email" -> EmailCodec.encode(EmailCodec.email(EMAIL, row));
                case "uid-block" -> UidBlock.decode(row).encode();
                case "metadata" -> {
                    byte[] key =
                            Keys.name(ACCOUNT, metadata().mailbox(), metadata().name());
                    yield MetadataCodec.encode(MetadataCodec.decode(key, row));
                }
                case "job-progress" -> JobCodec.encode(JobCodec.progress(row));
                default -> JobCodec.encode(JobCodec.job(row));
            };
            assertThat(again).as(name).isEqualTo(row);
        }
    }

    @Test
    void refusesDamagedFlags() {
        byte[] row = block().encode();

        assertThatThrownBy(() -> UidBlock.decode(Arrays.copyOf(row, row.length - 1)))
                .isInstanceOf(StoreFormatException.class)
                .hasMessageContaining("rebuild this node's data directory");
        assertThatThrownBy(() -> UidBlock.decode(new byte[0])).isInstanceOf(StoreFormatException.class);
    }
}
