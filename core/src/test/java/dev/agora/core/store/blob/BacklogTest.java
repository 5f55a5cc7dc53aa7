package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.store.row.LargeBlob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter whose rows name blobs that it has missed. While it is short of space, it does not fetch them. */
class BacklogTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final NodeId HOLDER = new NodeId(1);
    private static final NodeId LATE = new NodeId(2);

    private final InProcessNodes wire = new InProcessNodes();
    private final AtomicBoolean isFetching = new AtomicBoolean();
    private BlobNode holder;
    private BlobNode late;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        holder = new BlobNode(directory, wire, HOLDER, PATIENCE, PATIENCE);
        late = new BlobNode(directory, wire, LATE, PATIENCE, PATIENCE);
        late.voters = List.of(HOLDER, LATE);
        late.files.spareSpaceWhile(() -> true);
        late.blobs.watchBacklog(isFetching::set);
    }

    @AfterEach
    void stop() {
        wire.stop();
        late.close();
        holder.close();
    }

    @Test
    void saysSoUntilTheFileHasCome() throws IOException {
        late.blobs.joined(true);
        holder.files.place(Files.write(holder.blobs.newTemporary(), new byte[] {0}), blob(0).blob());

        late.name(blob(0));

        await().atMost(PATIENCE)
                .until(() -> late.blobs.trouble().orElse("").contains("still fetches at least 1 large"));
        await().atMost(PATIENCE).untilTrue(isFetching);
        late.files.spareSpaceWhile(() -> false);
        await().atMost(PATIENCE).untilFalse(isFetching);
        assertThat(late.files.has(blob(0).blob(), 1)).isTrue();
    }

    @Test
    void tellsTheOthersUntilItHasJoinedThoughItsRowsNameNothing() {
        await().atMost(PATIENCE).until(() -> late.blobs.trouble().isEmpty());
        isFetching.set(false);
        await().atMost(PATIENCE).untilTrue(isFetching);

        late.blobs.joined(true);

        await().atMost(PATIENCE).untilFalse(isFetching);
    }

    @Test
    void saysSoAtOnceBeforeItHasJoined() {
        late.name(blob(0));

        assertThat(late.blobs.trouble()).get().asString().contains("still fetches");
    }

    @Test
    void saysSoAtOnceWhenManyAreMissing() {
        late.blobs.joined(true);

        IntStream.rangeClosed(0, BlobFetcher.MOST_NEW).forEach(number -> late.name(blob(number)));

        assertThat(late.blobs.trouble()).get().asString().contains("still fetches");
    }

    @Test
    void saysNothingWithoutAVote() {
        late.voters = List.of(HOLDER);

        late.name(blob(0));

        assertThat(late.blobs.trouble()).isEmpty();
    }

    @Test
    void countsABlobThatWasTriedInVainUntilAllOthersHaveDeniedIt() {
        wire.cut.add(HOLDER);
        late.files.spareSpaceWhile(() -> false);

        late.name(blob(0));

        await().atMost(PATIENCE).until(() -> late.blobs.trouble().orElse("").contains("no node in reach"));
        late.blobs.joined(true);
        isFetching.set(false);
        await().atMost(PATIENCE).untilTrue(isFetching);
        wire.cut.clear();
        await().atMost(PATIENCE.multipliedBy(2)).untilFalse(isFetching);
    }

    private static LargeBlob blob(int number) {
        return new LargeBlob(BlobId.of(Sha256.of(new byte[] {(byte) number})), 1);
    }
}
