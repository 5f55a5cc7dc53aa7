package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.row.LargeBlob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica lacks more blobs than it keeps in memory. */
class BlobInventoryTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int MOST_MISSING = 20;
    private static final NodeId HOLDER = new NodeId(1);

    @TempDir
    Path directory;

    private final InProcessNodes wire = new InProcessNodes();
    private BlobNode holder;
    private BlobNode late;

    @BeforeEach
    void open() throws IOException {
        Duration hour = Duration.ofHours(1);
        BlobSettings settings =
                new BlobSettings(PATIENCE, PATIENCE, PATIENCE, hour, hour, Duration.ofSeconds(1), MOST_MISSING);
        holder = new BlobNode(directory, wire, HOLDER, PATIENCE, PATIENCE);
        late = new BlobNode(directory, wire, new NodeId(2), settings, Ticker.system());
        late.voters = List.of(HOLDER, new NodeId(2));
    }

    @AfterEach
    void close() {
        wire.stop();
        late.close();
        holder.close();
    }

    @Test
    void needsTheHolderUntilAllHaveCome() throws IOException {
        List<LargeBlob> held = hold(2 * MOST_MISSING);
        late.files.spareSpaceWhile(() -> true);
        held.forEach(late::name);
        assertThat(late.blobs.needOf(HOLDER)).contains("still looks which large messages it lacks");

        late.files.spareSpaceWhile(() -> false);

        await().atMost(PATIENCE).until(() -> late.blobs.needOf(HOLDER).isEmpty());
        assertThat(held).allMatch(this::hasCome);
    }

    @Test
    void fetchesBlobsBehindThoseThatNobodyHas() throws IOException {
        IntStream.range(0, MOST_MISSING).forEach(lost -> late.name(blob(1000 + lost)));
        List<LargeBlob> held = hold(3);

        held.forEach(late::name);

        await().atMost(PATIENCE).until(() -> held.stream().allMatch(this::hasCome));
        await().atMost(PATIENCE).until(() -> late.blobs.needOf(HOLDER).isEmpty());
        assertThat(late.blobs.needOf(new NodeId(3))).as("was never asked").isPresent();
    }

    @Test
    void looksForVanishedFilesBeforeTheirHolderLeaves() throws IOException {
        List<LargeBlob> vanished = fetchAndRemove();

        await().atMost(PATIENCE).until(() -> late.blobs.needOf(HOLDER).isEmpty());

        assertThat(vanished).allMatch(this::hasCome);
    }

    @Test
    void fetchesAllVanishedFilesOnceAReaderMissesOne() throws IOException {
        List<LargeBlob> vanished = fetchAndRemove();

        assertThat(late.blobs.open(vanished.getFirst())).isPresent();

        await().atMost(PATIENCE).until(() -> vanished.stream().allMatch(this::hasCome));
    }

    private List<LargeBlob> fetchAndRemove() throws IOException {
        List<LargeBlob> held = hold(3);
        held.forEach(late::name);
        await().atMost(PATIENCE)
                .until(() -> held.stream().allMatch(this::hasCome)
                        && late.blobs.needOf(new NodeId(3)).isEmpty());
        for (LargeBlob blob : held) {
            Files.delete(late.files.path(blob.blob()));
        }
        return held;
    }

    private boolean hasCome(LargeBlob blob) {
        return late.files.has(blob.blob(), blob.octets());
    }

    private List<LargeBlob> hold(int count) throws IOException {
        List<LargeBlob> held = IntStream.rangeClosed(1, count)
                .mapToObj(BlobInventoryTest::blob)
                .toList();
        for (LargeBlob blob : held) {
            holder.files.place(Files.write(directory.resolve("content"), new byte[(int) blob.octets()]), blob.blob());
        }
        return held;
    }

    private static LargeBlob blob(int octets) {
        return new LargeBlob(BlobId.of(Sha256.of(new byte[octets])), octets);
    }
}
