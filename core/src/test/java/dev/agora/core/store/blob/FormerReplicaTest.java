package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.rpc.InProcessNodes;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.row.LargeBlob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A front end whose directory was a replica's, and whose cache has no room. */
class FormerReplicaTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final NodeId SELF = new NodeId(1);

    @Test
    void evictsNoFileOfItsReplicaUntilItHasLeftTheGroup(@TempDir Path directory) throws Exception {
        InProcessNodes wire = new InProcessNodes();
        BlobNode node = new BlobNode(directory, wire, SELF, PATIENCE, PATIENCE);
        List<LargeBlob> all = new ArrayList<>();
        for (byte number = 0; number <= CachedFiles.FEWEST; number++) {
            byte[] content = {number};
            all.add(new LargeBlob(BlobId.of(Sha256.of(content)), content.length));
            node.files.place(
                    Files.write(directory.resolve("content"), content),
                    all.getLast().blob());
            node.name(all.getLast());
        }
        try (Blobs frontEnd = frontEnd(node, wire)) {
            all.forEach(frontEnd::open);
            assertThat(all).allMatch(blob -> node.files.has(blob.blob(), blob.octets()));

            node.voters = List.of(new NodeId(2));
            all.forEach(frontEnd::open);
            assertThat(node.files.has(all.getFirst().blob(), 1)).isFalse();
        } finally {
            wire.stop();
            node.close();
        }
    }

    private static Blobs frontEnd(BlobNode node, InProcessNodes wire) {
        Blobs.Replica replica = new Blobs.Replica(
                SELF,
                node.store,
                node.store,
                node,
                wire.of(new NodeId(9)),
                node.replica.writer(),
                Optional.of(new Blobs.FrontEnd(Optional::empty, 0)));
        return new Blobs(node.files, replica, BlobSettings.standard(PATIENCE, PATIENCE), Sources.system(), () -> false);
    }
}
