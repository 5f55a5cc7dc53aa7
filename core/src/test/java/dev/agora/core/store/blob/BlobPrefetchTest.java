package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.store.row.LargeBlob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blobs that a node fetches before its store names them. */
class BlobPrefetchTest {
    @Test
    void pinsNeitherWhatItFetchesNorWhatItFinds(@TempDir Path directory) throws Exception {
        InProcessNodes wire = new InProcessNodes();
        Duration patience = Duration.ofSeconds(30);
        BlobNode member = new BlobNode(directory, wire, new NodeId(1), patience, patience);
        byte[] content = {1, 2, 3};
        LargeBlob blob = new LargeBlob(BlobId.of(Sha256.of(content)), content.length);
        member.files.place(Files.write(directory.resolve("content"), content), blob.blob());
        member.name(blob);
        AtomicLong nanos = new AtomicLong();
        BlobNode joiner = new BlobNode(directory, wire, new NodeId(2), patience, patience, nanos::get);
        try {
            nanos.set(Duration.ofHours(2).toNanos());

            assertThat(joiner.blobs.prefetch(new NodeId(1))).succeedsWithin(patience);
            assertThat(joiner.blobs.prefetch(new NodeId(1))).succeedsWithin(patience);

            assertThat(joiner.files.sweep(Duration.ofHours(1), 10, _ -> false)).isOne();
        } finally {
            wire.stop();
            joiner.close();
            member.close();
        }
    }

    @Test
    void findsAFileThatNoStoreNamesOnAnotherNode(@TempDir Path directory) throws Exception {
        InProcessNodes wire = new InProcessNodes();
        Duration patience = Duration.ofSeconds(30);
        BlobNode holder = new BlobNode(directory, wire, new NodeId(1), patience, patience);
        BlobNode importer = new BlobNode(directory, wire, new NodeId(2), patience, patience);
        wire.cut.add(new NodeId(3));
        byte[] content = {1, 2, 3};
        LargeBlob blob = new LargeBlob(BlobId.of(Sha256.of(content)), content.length);
        try {
            assertThat(importer.blobs.find(blob)).isEmpty();
            holder.files.place(Files.write(directory.resolve("content"), content), blob.blob());

            assertThat(importer.blobs.find(blob).orElseThrow()).hasBinaryContent(content);
        } finally {
            wire.stop();
            importer.close();
            holder.close();
        }
    }
}
