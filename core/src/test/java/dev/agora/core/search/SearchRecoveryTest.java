package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.UidSet;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Folders;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.remote.StoreUnreachableException;
import dev.agora.core.store.rocks.Damage;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index agrees with the store again after the node was in trouble. */
final class SearchRecoveryTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    private Path data = Path.of("");

    @Test
    void tellsOfAnIndexThatCannotBeWritten() throws IOException {
        try (SingleNodeMail node = new SingleNodeMail(data)) {
            var _ = accountWith(node, "present");
            Path folder = Files.createFile(data.resolve("blocked"));

            try (MailSearch search = new MailSearch(folder, node.store, source(node), Duration.ZERO)) {
                await().atMost(LONG).until(() -> search.trouble().isPresent());

                assertThat(search.trouble().orElseThrow()).contains("stays behind", folder.toString());
            }
        }
    }

    /** The second store gives the same ids to other mail, as a cluster does that went on without this node's last entries. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void forgetsTheWordsOfAReplicaThatWasSetAsideOrRemoved(boolean isSetAside) throws IOException {
        openDirectory();
        try (SingleNodeMail node = new SingleNodeMail(data);
                MailSearch search = search(node, source(node))) {
            assertThat(finds(search, accountWith(node, "former"), "former")).isTrue();
        }
        if (isSetAside) {
            SetAside.order(data, RandomSource.secure().clusterId(), "a test", WallClock.system());
        } else {
            for (Path part : DurableFiles.entries(data, "{identity,store,blobs}")) {
                DurableFiles.deleteTree(part);
            }
        }
        openDirectory();

        try (SingleNodeMail node = new SingleNodeMail(data);
                MailSearch search = search(node, source(node))) {
            AccountId account = accountWith(node, "present");

            assertThat(finds(search, account, "present")).isTrue();
            assertThat(finds(search, account, "former")).isFalse();
        }
    }

    /** The index is saved, and the store loses its last entry until the log brings it again. That entry has moved the first message behind all others. */
    @Test
    void readsAMessageWhoseChangeAPowerCutTookBack() throws IOException {
        AccountId account;
        try (SingleNodeMail node = new SingleNodeMail(data.resolve("before"))) {
            account = accountWith(node, "harbour");
            node.fill(account, Portion.SIZE, number -> "Subject: " + number);
        }
        Folders.copy(data.resolve("before"), data.resolve("after"));
        try (SingleNodeMail before = new SingleNodeMail(data.resolve("before"));
                SingleNodeMail after = new SingleNodeMail(data.resolve("after"))) {
            Command seen = new Command.ChangeMessages(
                    account,
                    before.inbox(account).id(),
                    UidSet.of(1),
                    new Command.Change.SetFlags(FlagMode.ADD, List.of("\\Seen"), Optional.empty()));
            var _ = before.write(seen);
            MessageSource allButTheFirst = email -> {
                if (email.keywords().contains("\\Seen")) {
                    throw new StoreUnreachableException("the index gets no further");
                }
                return source(before).read(email);
            };
            try (MailSearch behind = search(before, allButTheFirst)) {
                assertThatRuntimeException().isThrownBy(() -> finds(behind, account, "harbour"));
            }

            try (MailSearch search = search(after, source(after))) {
                var _ = finds(search, account, "harbour");
                var _ = after.write(seen);

                assertThat(finds(search, account, "harbour")).isTrue();
            }
        }
    }

    @Test
    void goesOnIndexingAnAccountAfterAFailedRead() {
        AtomicInteger reads = new AtomicInteger();
        try (SingleNodeMail node = new SingleNodeMail(data)) {
            accountWith(node, "harbour");
            MessageSource awayOnce = email -> {
                if (reads.incrementAndGet() == 1) {
                    throw new StoreUnreachableException("no replica answers");
                }
                return Optional.empty();
            };

            try (MailSearch _ = search(node, awayOnce)) {
                await().atMost(LONG).untilAsserted(() -> assertThat(reads).hasValueGreaterThan(1));
            }
        }
    }

    @Test
    void readsAMessageWhoseBytesCameLate() {
        try (SingleNodeMail node = new SingleNodeMail(data)) {
            AccountId account = accountWith(node, "harbour");
            try (MailSearch blind = search(node, _ -> Optional.empty())) {
                assertThat(finds(blind, account, "harbour")).isFalse();
            }

            try (MailSearch search = search(node, source(node))) {
                await().atMost(LONG).until(() -> finds(search, account, "harbour"));
            }
        }
    }

    @Test
    void searchesAgainAfterAFaultOfAMappedFile() {
        AtomicInteger read = new AtomicInteger();
        try (SingleNodeMail node = new SingleNodeMail(data);
                MailSearch search = search(node, email -> {
                    if (read.getAndIncrement() == 0) {
                        throw new InternalError("a fault occurred in an unsafe memory access");
                    }
                    return source(node).read(email);
                })) {
            search.spareSpaceWhile(() -> true); // So that only searches read mail.
            AccountId account = accountWith(node, "harbour");
            assertThat(search.find(account, new Words(Words.Field.TEXT, "harbour"), LONG))
                    .isEmpty();

            assertThat(finds(search, account, "harbour")).isTrue();
        }
    }

    @Test
    void pausesWithinAPortionWhileTheDiskIsShort() {
        AtomicInteger read = new AtomicInteger();
        AtomicInteger refusalsLeft = new AtomicInteger(Integer.MAX_VALUE);
        try (SingleNodeMail node = new SingleNodeMail(data);
                MailSearch search = search(node, email -> {
                    read.incrementAndGet();
                    return source(node).read(email);
                })) {
            search.spareSpaceWhile(() -> read.get() > 0 && refusalsLeft.getAndDecrement() > 0);
            AccountId account =
                    ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
            node.fill(account, 10, number -> "\r\n" + number);
            search.changed(account, Set.of(ChangeType.EMAIL), node.mail.position(account));
            await().atMost(LONG).until(() -> refusalsLeft.get() < Integer.MAX_VALUE - 1);
            assertThat(read).hasValue(1);

            refusalsLeft.set(0);

            await().atMost(LONG).until(() -> read.get() >= 10);
        }
    }

    @Test
    void findsAWordAgainInWhichTheDiskFlippedABit() throws IOException {
        try (SingleNodeMail node = new SingleNodeMail(data)) {
            AccountId account = accountWith(node, "anchor harbour zenith");
            try (MailSearch search = search(node, source(node))) {
                assertThat(finds(search, account, "harbour")).isTrue();
            }
            Path part = Damage.largest(data.resolve("search"), ".cfs");
            int word = Files.readString(part, StandardCharsets.ISO_8859_1).indexOf("harbour");
            assertThat(word).isPositive();
            Damage.flip(part, word + 3);

            try (LogLines log = new LogLines(WordIndex.class.getName());
                    MailSearch search = search(node, source(node))) {
                await().atMost(LONG)
                        .until(() -> finds(search, account, "harbour")
                                && !log.with("WARN", "made anew").isEmpty());
            }
        }
    }

    @Test
    void readsALargeMessageOnceItIsRepaired() throws IOException {
        try (SingleNodeMail node = new SingleNodeMail(data)) {
            AccountId account = accountWith(node, "filler\r\n".repeat(10_000) + "harbour");
            Path file = Damage.largest(data.resolve("blobs"), "");
            Damage.flip(file, -5);
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            try (MailSearch early = search(node, source(node))) {
                assertThat(finds(early, account, "harbour")).isFalse();
            }
            Damage.flip(file, -5);

            try (MailSearch search = search(node, source(node))) {
                await().atMost(LONG).until(() -> finds(search, account, "harbour"));
            }
        }
    }

    @Test
    void asksForMissingBytesAgainBeforeItsBacklogIsDone() {
        try (SingleNodeMail node = new SingleNodeMail(data)) {
            AccountId account = accountWith(node, "harbour");
            try (MailSearch blind = search(node, _ -> Optional.empty())) {
                assertThat(finds(blind, account, "harbour")).isFalse();
            }
            node.fill(account, 2 * Portion.SIZE, number -> "\r\nbacklog " + number);
            CompletableFuture<EmailId> askedAgain = new CompletableFuture<>();
            MessageSource endless = email -> {
                if (email.id().value() == 1) {
                    askedAgain.complete(email.id());
                } else if (email.id().value() == 2 * Portion.SIZE) {
                    var _ = Deadline.endsWithin(LONG.multipliedBy(2), askedAgain);
                }
                return node.bodies.readIntact(email);
            };

            try (MailSearch _ = search(node, endless)) {
                assertThat(askedAgain).succeedsWithin(LONG);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void passesOverAMessageOnlyWhenTheNodeEndedTwiceWithIt(int ends) throws IOException {
        try (SingleNodeMail node = new SingleNodeMail(data)) {
            AccountId account = accountWith(node, "poison ".repeat(3000));
            BlobId blob = node.store
                    .read(reads -> reads.messages(account).email(new EmailId(1)))
                    .orElseThrow()
                    .content()
                    .blob();
            Files.write(Files.createDirectories(data.resolve("search")).resolve("attempts-" + blob), new byte[ends]);

            try (MailSearch search = search(node, source(node))) {
                assertThat(finds(search, account, "poison")).isEqualTo(ends == 1);
            }
        }
    }

    private void openDirectory() throws IOException {
        DataDirectory.open(data, Optional.empty(), new NodeId(1), RandomSource.secure())
                .close();
    }

    private MailSearch search(SingleNodeMail node, MessageSource source) {
        return new MailSearch(data.resolve("search"), node.store, source, Duration.ZERO);
    }

    private static MessageSource source(SingleNodeMail node) {
        return node.bodies::readIntact;
    }

    private static AccountId accountWith(SingleNodeMail node, String word) {
        AccountId account =
                ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
        byte[] message = ("Subject: x\r\n\r\n" + word).getBytes(StandardCharsets.UTF_8);
        var _ = node.mail.append(
                account,
                node.inbox(account).id(),
                List.of(new MailService.NewMail(node.spool(message), Set.of(), Instant.EPOCH)));
        return account;
    }

    private static boolean finds(MailSearch search, AccountId account, String word) {
        return !search.find(account, new Words(Words.Field.TEXT, word), LONG)
                .orElseThrow()
                .isEmpty();
    }
}
