package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose disk takes writes, and completes no sync. */
class BlobServerTest {
    @Test
    void refusesBlobsUntilEarlierOnesAreOnTheDisk(@TempDir Path folder) throws IOException {
        Queue<Runnable> checks = new ArrayDeque<>();
        BlobServer server =
                new BlobServer(BlobFiles.open(folder, Ticker.system()), Duration.ZERO, checks::add, _ -> {});
        for (int octets = 1; octets <= BlobServer.MOST_ON_DISK; octets++) {
            assertThat(send(server, octets)).isEqualTo(BlobCodec.WriteState.CHECKING);
        }

        assertThatThrownBy(() -> send(server, 1000)).hasMessageContaining("wait for the disk");
        assertThat(send(server, 1)).as("one that was taken").isEqualTo(BlobCodec.WriteState.CHECKING);

        checks.remove().run();
        assertThat(send(server, 1000)).isEqualTo(BlobCodec.WriteState.CHECKING);
    }

    @Test
    void storesABlobAgainWhoseFirstCheckNobodyWaitedFor(@TempDir Path folder) throws IOException {
        BlobFiles files = BlobFiles.open(folder, Ticker.system());
        Queue<Runnable> checks = new ArrayDeque<>();
        BlobServer server = new BlobServer(files, Duration.ZERO, checks::add, _ -> {});
        int octets = 2 * BlobCodec.CHUNK_BYTES + 17;
        BlobId blob = BlobId.of(Sha256.of(new byte[octets]));

        for (int round = 0; round < 2; round++) {
            Files.deleteIfExists(files.path(blob));

            for (int offset = 0; offset < octets; offset += BlobCodec.CHUNK_BYTES) {
                ByteBuffer part = ByteBuffer.allocate(Math.min(BlobCodec.CHUNK_BYTES, octets - offset));
                var _ = server.write(new NodeId(2), new BlobCodec.Chunk(blob, octets, offset, part));
            }
            checks.remove().run();

            assertThat(files.has(blob, octets)).isTrue();
        }
    }

    private static BlobCodec.WriteState send(BlobServer server, int octets) {
        byte[] bytes = new byte[octets];
        return server.write(
                new NodeId(2), new BlobCodec.Chunk(BlobId.of(Sha256.of(bytes)), octets, 0, ByteBuffer.wrap(bytes)));
    }
}
