package dev.agora.core.node.replica;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.mail.Bodies;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.Store;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.blob.BlobSettings;
import dev.agora.core.store.blob.Blobs;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.time.Duration;

/** Starts the large blobs of one node, in {@code blobs} of its data directory. */
public final class MessageBlobs {
    /** Calls of {@code rpc.timeout} that may be lost in a row before a node counts as silent. */
    private static final int SILENT_CALLS = 5;

    private MessageBlobs() {}

    /** Opens the blob files, serves them to other nodes, and returns what takes in bodies. */
    public static Bodies start(AgoraConfig config, Closing closing, Parts parts, Sources sources) throws IOException {
        Duration timeout = config.rpc().timeout();
        BlobFiles files = BlobFiles.open(config.dataPath().resolve(BlobFiles.FOLDER), sources.ticker());
        Blobs blobs = closing.add(
                "blobs",
                new Blobs(
                        files,
                        new Blobs.Replica(
                                parts.node, parts.own, parts.served, parts.raft.log(), parts.raft.rpc(), parts.writer),
                        BlobSettings.standard(timeout, timeout.multipliedBy(SILENT_CALLS)),
                        sources));
        parts.own.onBlobs(blobs);
        blobs.start();
        parts.raft.prepareJoin(blobs::prefetch);
        return new Bodies(parts.served, blobs);
    }

    /**
     * The dependencies of the blob store. The node's own rows say which blobs it keeps; the served rows say which
     * exist.
     */
    public record Parts(NodeId node, RocksStore own, Store served, RaftNode raft, OperationWriter writer) {}
}
