package dev.agora.core.node.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.disk.DiskSpace;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.rocks.Damage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted mail leaves the files of the store, here once a week. */
class ErasureTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final long RESERVE = 512L << 20;

    @TempDir
    private Path folder = Path.of("");

    private final RandomSource random = RandomSource.seeded(1);
    private final List<Instant> erased = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private Duration interval = WEEK;

    /** Beyond the reserve. */
    private long freeBytes = Long.MAX_VALUE / 2;

    private SingleNodeMail node;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(folder);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** One message is a row and one lies in a file of messages. They are a small part of all mail, and no mail comes after them. */
    @Test
    void takesDeletedMailOutOfAllFilesAndKeepsTheRest() throws IOException {
        List<byte[]> deleted = fill("ann@example.org", List.of(1000, 10_000));
        List<byte[]> kept = fill("bob@example.org", List.of(1000, 10_000, 60_000, 60_000));
        node.store.prepareCheckpoint();
        delete("ann@example.org");
        look(1);
        assertThat(deleted).allMatch(this::isOnDisk);

        now = now.plus(WEEK);
        look(1);

        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> deleted.stream().noneMatch(this::isOnDisk));
        assertStored(kept);
    }

    @Test
    void keepsItsTurnUntilItHasCaughtUp() {
        look(1);
        now = now.plus(WEEK);
        node.log.hasMajority = false;
        look(1);
        assertThat(erased).isEmpty();

        node.log.hasMajority = true;
        look(1);

        assertThat(erased).hasSize(1);
    }

    @Test
    void wantsOneCheckpointAfterwards() throws IOException {
        look(1);
        assertThat(node.store.wantsCheckpoint()).isFalse();

        now = now.plus(WEEK);
        look(1);
        stop();
        start();
        assertThat(node.store.wantsCheckpoint()).as("also after a restart").isTrue();

        node.store.checkpoint(folder.resolve("checkpoint"));
        assertThat(node.store.wantsCheckpoint()).isFalse();
    }

    @Test
    void runsOnceAWeekOnADayOfItsOwn() throws IOException {
        Instant start = now;
        for (int id = 1; id <= 2; id++) {
            Files.deleteIfExists(folder.resolve("ERASED"));
            for (now = start; now.isBefore(start.plus(WEEK.multipliedBy(2))); now = now.plus(DAY)) {
                look(id);
            }
        }

        assertThat(erased)
                .extracting(time -> Duration.between(start, time).toDays())
                .containsExactly(6L, 13L, 5L, 12L);
    }

    @Test
    void erasesNeverWhenTheIntervalIsZero() {
        interval = Duration.ZERO;
        look(1);
        now = now.plus(DAY.multipliedBy(400));

        look(1);

        assertThat(erased).isEmpty();
    }

    @Test
    void goesOnAfterTheClockWasYearsAhead() {
        now = now.plus(DAY.multipliedBy(3650));
        look(1);

        now = now.minus(DAY.multipliedBy(3650));
        look(1);

        assertThat(erased).hasSize(1);
    }

    @Test
    void waitsUntilTheDiskHasRoom() {
        look(1);
        now = now.plus(WEEK);
        freeBytes = node.store.bytes();

        look(1);
        assertThat(erased).isEmpty();

        freeBytes *= 2;
        look(1);
        assertThat(erased).hasSize(1);
    }

    @Test
    void triesAgainWhenItWasCancelled() throws IOException {
        fill("ann@example.org", List.of(1000));
        look(1);
        String before = Files.readString(folder.resolve("ERASED"));
        now = now.plus(WEEK);
        node.store.cancelRewrite();

        look(1);

        assertThat(erased).isEmpty();
        assertThat(folder.resolve("ERASED")).hasContent(before);
    }

    @Test
    void freesTheSpaceOfMuchDeletedMailWithoutAnIntervalOrNewMail() throws IOException {
        interval = Duration.ZERO;
        fill("ann@example.org", Collections.nCopies(320, 60_000));
        fill("bob@example.org", List.of(60_000));
        node.store.verify();
        look(1);
        assertThat(node.store.wantsCheckpoint()).as("nothing was deleted").isFalse();
        node.store.prepareCheckpoint();
        delete("ann@example.org");

        look(1);

        await().atMost(Duration.ofSeconds(30)).until(() -> node.store.bytes() < 5_000_000);
        assertThat(erased).as("the index waits for its interval").isEmpty();
    }

    /** The node restarts after each step. */
    @Test
    void erasesInStepsWhereTheStoreDoesNotFitTwice(@TempDir Path snapshots) throws IOException {
        List<byte[]> deleted = new ArrayList<>();
        List<byte[]> kept = new ArrayList<>();
        for (int file = 0; file < 6; file++) {
            deleted.addAll(fill("ann" + file + "@example.org", List.of(10_000)));
            kept.addAll(fill("bob" + file + "@example.org", Collections.nCopies(40, 60_000)));
            node.store.prepareCheckpoint();
            delete("ann" + file + "@example.org");
        }
        look(1);
        now = now.plus(WEEK);
        freeBytes = node.store.bytes() / 2;
        look(1);

        for (int step = 1; step <= 6; step++) {
            node.store.checkpoint(snapshots.resolve("before-" + step));
            look(1);
            look(1); // Waits for a snapshot.
            stop();
            start();
            node.store.verify();
            assertThat(deleted.stream().filter(this::isOnDisk)).hasSize(6 - step);
        }

        assertThat(node.store.rewrite().isUnderWay()).isFalse();
        assertThat(erased).hasSize(1);
        assertStored(kept);
    }

    @Test
    void beginsAgainWhenItsMarkIsDamaged() throws IOException {
        List<byte[]> kept = fill("ann@example.org", List.of(10_000));
        assertThat(node.store.rewrite().beginAll()).isTrue();
        Files.writeString(Damage.largest(folder, "REWRITING"), "?");

        look(1);

        assertThat(node.store.rewrite().isUnderWay()).isFalse();
        assertStored(kept);
    }

    @Test
    void usesTheReserveOfAFullDiskOnlyToMakeRoom(@TempDir Path copies) throws IOException {
        fill("ann@example.org", List.of(10_000));
        node.store.prepareCheckpoint();
        fill("bob@example.org", List.of(60_000, 60_000));
        node.store.verify();
        assertThat(node.store.rewrite().beginMessages()).isTrue();
        node.store.checkpoint(copies.resolve("snapshot"));
        freeBytes = -1;
        look(1);
        assertThat(node.store.wantsCheckpoint()).as("nothing was deleted").isFalse();
        delete("ann@example.org");
        delete("bob@example.org");
        node.store.copyTo(copies.resolve("backup"));
        look(1);
        assertThat(node.store.wantsCheckpoint()).as("a backup holds the files").isFalse();
        DurableFiles.deleteTree(copies.resolve("backup"));

        look(1);

        assertThat(node.store.wantsCheckpoint()).isTrue();
    }

    /** Each look is that of another start of the node. Its lane never runs, so there is nothing to close. */
    private void look(int id) {
        new Erasure(
                        folder,
                        new NodeId(id),
                        new Erasure.Settings(interval, OptionalLong.of(RESERVE)),
                        node.store,
                        () -> new DiskSpace(RESERVE + freeBytes, Long.MAX_VALUE))
                .look(() -> erased.add(now), node.writer, () -> now);
    }

    /** Makes an account with messages of these sizes, which cannot be compressed. */
    private List<byte[]> fill(String address, List<Integer> sizes) {
        AccountId account =
                ((OperationResult.AccountChanged) node.write(new Command.CreateAccount(address, "hash"))).account();
        List<byte[]> messages = sizes.stream().map(random::bytes).toList();
        for (byte[] message : messages) {
            var mail = new MailService.NewMail(node.spool(message), Set.of(), Instant.EPOCH);
            node.mail.append(account, node.inbox(account).id(), List.of(mail));
        }
        return messages;
    }

    private boolean isOnDisk(byte[] message) {
        String piece = new String(message, message.length - 100, 16, StandardCharsets.ISO_8859_1);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(piece)) {
                    return true;
                }
            }
            return false;
        } catch (IOException removedMeanwhile) {
            throw new UncheckedIOException(removedMeanwhile);
        }
    }

    private void delete(String address) {
        node.write(new Command.DeleteAccount(address));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.store.read(MailReads::jobs).isEmpty());
    }

    private void assertStored(List<byte[]> messages) {
        for (byte[] message : messages) {
            Optional<byte[]> stored = node.store.read(reads -> reads.blob(BlobId.of(Sha256.of(message))));
            assertThat(stored).contains(message);
        }
    }
}
