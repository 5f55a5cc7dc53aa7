package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.rpc.InProcessNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The voters change while a blob is on its way to them. */
class BlobUploadTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    void endsOnlyWhenAMajorityOfTheNewVotersHasIt(@TempDir Path directory) throws IOException {
        InProcessNodes wire = new InProcessNodes();
        BlobNode sender = new BlobNode(directory, wire, new NodeId(1), PATIENCE, PATIENCE);
        BlobNode newcomer = new BlobNode(directory, wire, new NodeId(3), PATIENCE, PATIENCE);
        sender.voters = List.of(new NodeId(1), new NodeId(2));
        wire.of(new NodeId(2)).serve(BlobServer.WRITE, (_, _) -> {
            sender.voters = List.of(new NodeId(1), new NodeId(3));
            return BlobCodec.writeReply(BlobCodec.WriteState.STORED);
        });
        byte[] bytes = {1, 2, 3};
        try {
            assertThat(sender.keep(bytes)).isTrue();

            assertThat(List.of(sender, newcomer))
                    .allMatch(node -> node.files.has(BlobId.of(Sha256.of(bytes)), bytes.length));
        } finally {
            wire.stop();
            sender.close();
            newcomer.close();
        }
    }

    @Test
    void needsAMajorityOfTheFormerVotersWhileTheGroupChanges(@TempDir Path directory) throws IOException {
        InProcessNodes wire = new InProcessNodes();
        BlobNode sender = new BlobNode(directory, wire, new NodeId(1), PATIENCE, PATIENCE);
        BlobNode leaving = new BlobNode(directory, wire, new NodeId(2), PATIENCE, PATIENCE);
        sender.voters = List.of(new NodeId(1));
        sender.formerVoters = List.of(new NodeId(1), new NodeId(2));
        byte[] bytes = {1, 2, 3};

        try {
            assertThat(sender.keep(bytes)).isTrue();

            assertThat(leaving.files.has(BlobId.of(Sha256.of(bytes)), bytes.length))
                    .isTrue();
        } finally {
            wire.stop();
            sender.close();
            leaving.close();
        }
    }
}
