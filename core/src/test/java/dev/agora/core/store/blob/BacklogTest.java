package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.store.row.LargeBlob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose rows name a blob that it has missed. Short of space, it does not fetch it. */
class BacklogTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saysSoUntilTheFileHasCome(boolean hasJoined, @TempDir Path directory) throws Exception {
        InProcessNodes wire = new InProcessNodes();
        BlobNode holder = new BlobNode(directory, wire, new NodeId(1), PATIENCE, PATIENCE);
        BlobNode late = new BlobNode(directory, wire, new NodeId(2), PATIENCE, PATIENCE);
        byte[] content = {1, 2, 3};
        LargeBlob blob = new LargeBlob(BlobId.of(Sha256.of(content)), content.length);
        holder.files.place(Files.write(directory.resolve("content"), content), blob.blob());
        AtomicBoolean isFetching = new AtomicBoolean();
        try {
            late.files.spareSpaceWhile(() -> true);
            late.blobs.joined(hasJoined);
            late.blobs.watchBacklog(isFetching::set);

            late.name(blob);

            assertThat(late.blobs.trouble().isEmpty())
                    .as("new mail has a few seconds")
                    .isEqualTo(hasJoined);
            await().atMost(PATIENCE).untilTrue(isFetching);
            assertThat(late.blobs.trouble()).get().asString().contains("still fetches at least 1 large");

            late.files.spareSpaceWhile(() -> false);
            await().atMost(PATIENCE).untilFalse(isFetching);
            assertThat(late.files.path(blob.blob())).hasBinaryContent(content);
        } finally {
            wire.stop();
            late.close();
            holder.close();
        }
    }
}
