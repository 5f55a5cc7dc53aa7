package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageCopies;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A database whose file of messages is damaged while it is closed. */
class MessageRepairTest {
    private static final int MESSAGES = 5;
    private static final int IN_A_MESSAGE = 7000;

    @TempDir
    private Path folder = Path.of("");

    private final Map<BlobId, byte[]> sent = new LinkedHashMap<>();
    private final MessageCopies peer = blob -> Optional.ofNullable(sent.get(blob));
    private RocksDatabase database;
    private Path file;

    @BeforeEach
    void fill() throws IOException {
        RandomSource random = RandomSource.seeded(1);
        database = RocksDatabase.open(folder, new SpaceWait());
        for (int email = 1; email <= MESSAGES; email++) {
            byte[] bytes = random.bytes(4200);
            BlobId blob = BlobId.of(Sha256.of(bytes));
            sent.put(blob, bytes);
            database.put(Table.BLOBS, Keys.blob(blob), bytes);
            database.put(Table.BLOB_USES, Keys.blobUse(blob, new AccountId(1), email), new byte[0]);
        }
        BlobId large = BlobId.of(new byte[BlobId.BYTES]);
        database.put(Table.LARGE_BLOBS, Keys.blob(large), new LargeBlob(large, 100_000).encode());
        database.put(Table.BLOB_USES, Keys.blobUse(large, new AccountId(1), 0), new byte[0]);
        database.flush();
        file = Damage.largest(folder, ".blob");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void noticesAFlippedBitAnywhereInTheFile() throws IOException {
        assertThat(database.isSound(file)).isTrue();
        for (int offset = -100; offset < 4400; offset += offset < 100 || offset > 4200 ? 1 : 100) {
            Damage.flip(file, offset);
            assertThat(database.isSound(file)).as("byte %d", offset).isFalse();
            Damage.flip(file, offset);
        }
    }

    /** The offsets are those of each field of the file's header, of a record and of the footer. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 8, 12, 13, 14, 30, 38, 46, 54, 58, 62, IN_A_MESSAGE, -32, -28, -20, -1})
    void repairsWhatNobodyReadAndThenLetsGoOfTheFile(int offset, @TempDir Path copies) throws IOException {
        damage(offset);
        database.takeCopiesFrom(peer);

        database.verify();

        database.takeCopiesFrom(MessageCopies.NONE);
        assertThat(database.damagedMessages().repaired()).isPositive();
        assertThat(readAll()).containsExactlyElementsOf(sent.values());
        assertThat(database.rewrite(() -> {}).hasRepairedFile()).isTrue();
        assertThat(rewriteAll()).isTrue();
        assertThat(database.rewrite(() -> {}).hasRepairedFile()).isFalse();
        database.checkpoint(copies.resolve("copy"));
        assertThat(copies.resolve("copy").resolve(file.getFileName())).doesNotExist();
        assertThat(database.damage()).isEmpty();
    }

    /** The later messages of a long MULTIAPPEND become files however small they are, and the same bytes may be a row already. */
    @Test
    void repairsAMessageThatIsAlsoAFile() throws IOException {
        sent.forEach((blob, bytes) ->
                database.put(Table.LARGE_BLOBS, Keys.blob(blob), new LargeBlob(blob, bytes.length).encode()));
        damage(IN_A_MESSAGE);
        database.takeCopiesFrom(peer);

        database.verify();

        assertThat(database.damagedMessages()).isEqualTo(new DamagedMessages(1, 0));
        assertThat(database.damage()).isEmpty();
    }

    @Test
    void repairsAFileOfMessagesThatIsGone() throws IOException {
        Files.delete(file);
        database.takeCopiesFrom(peer);

        database.verify();

        assertThat(database.damagedMessages()).isEqualTo(new DamagedMessages(MESSAGES, 0));
    }

    /** No repair comes first: the compaction behind it would replace the table meanwhile. */
    @Test
    void givesUpWithoutATable() throws IOException {
        database.takeCopiesFrom(peer);
        Files.delete(Damage.largest(folder, ".sst"));

        assertThatThrownBy(database::verify).isInstanceOf(StoreException.class);
        assertThat(database.damage()).isPresent();
    }

    @Test
    void givesAReaderTheCopyAndChecksTheRestLater() throws IOException {
        damage(IN_A_MESSAGE);
        database.takeCopiesFrom(peer);

        assertThat(readAll()).containsExactlyElementsOf(sent.values());

        assertThat(database.damagedMessages()).isEqualTo(new DamagedMessages(1, 0));
        assertThat(database.isChecked()).isFalse();
    }

    /** A compaction that meets damage makes RocksDB refuse all writes, and a node without peers would take no more mail. */
    @Test
    void servesTheOthersAndRewritesNothingUntilThereIsACopy() throws IOException {
        damage(IN_A_MESSAGE);

        assertThat(rewriteAll()).isFalse();
        assertThat(readAll()).hasSize(MESSAGES - 1);
        assertThat(database.damage()).isEmpty();
        assertThatThrownBy(() -> database.tryRead(MessageRepairTest::scan)).hasMessageContaining("sound copy: 1");

        database.repairFrom(peer);

        assertThat(database.damagedMessages().trouble()).isEmpty();
        assertThat(rewriteAll()).isTrue();
    }

    @Test
    void scansPastDamageAndRewritesNothingWhileASnapshotHoldsIt() throws IOException {
        damage(0);
        database.takeCopiesFrom(peer);
        RocksDatabase.Held held = database.hold().orElseThrow();
        try {
            assertThat(scan(held)).containsExactlyInAnyOrderElementsOf(sent.values());
            assertThat(rewriteAll()).isFalse();
        } finally {
            held.release();
        }
        assertThat(rewriteAll()).isTrue();
    }

    @Test
    void bringsNoMessageBackThatWasDeletedWhileItsCopyCame() throws IOException {
        damage(IN_A_MESSAGE);
        database.takeCopiesFrom(blob -> {
            WriteSet writes = database.tryRead(WriteSet::new).orElseThrow();
            writes.writes(Table.BLOBS).put(Keys.blob(blob), Optional.empty());
            database.write(writes);
            return peer.find(blob);
        });

        database.verify();

        assertThat(readAll()).hasSize(MESSAGES - 1);
        assertThat(database.damagedMessages().unreadable()).isZero();
    }

    /** The damage comes after the check with which the rewrite began. */
    @Test
    void checksTheFilesOfAStepBeforeItMovesThem() throws IOException {
        Rewrite rewrite = database.rewrite(() -> {});
        assertThat(rewrite.beginAll()).isTrue();
        Damage.flip(file, IN_A_MESSAGE);
        database.takeCopiesFrom(peer);

        assertThat(rewrite.take(rewrite.plan(Long.MAX_VALUE))).isTrue();

        assertThat(database.damagedMessages()).isEqualTo(new DamagedMessages(1, 0));
        assertThat(database.damage()).isEmpty();
    }

    private boolean rewriteAll() throws IOException {
        Rewrite rewrite = database.rewrite(() -> {});
        return rewrite.beginAll() && rewrite.take(rewrite.plan(Long.MAX_VALUE));
    }

    private void damage(int offset) throws IOException {
        database.close();
        Damage.flip(file, offset);
        database = RocksDatabase.open(folder, new SpaceWait());
    }

    private List<byte[]> readAll() {
        return database.tryRead(state -> new MailReads(state).blobs(List.copyOf(sent.keySet()))).orElseThrow().stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<byte[]> scan(StateReader state) {
        List<byte[]> found = new ArrayList<>();
        state.scanPrefix(Table.BLOBS, new byte[0], (_, bytes) -> found.add(bytes));
        return found;
    }
}
