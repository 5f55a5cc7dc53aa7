package dev.agora.core.node.replica;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.blob.BlobSettings;
import dev.agora.core.store.blob.Blobs;
import dev.agora.core.store.blob.PeerCopies;
import dev.agora.core.store.rocks.StoreCheck;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Starts the large blobs of one node, in {@code blobs} of its data directory, and the repair of the small ones in its store. */
public final class MessageBlobs {
    /** Calls of {@code rpc.timeout} that may be lost in a row before a node counts as silent. */
    private static final int SILENT_CALLS = 5;

    /** A front end's copies take at most this, and at most a quarter of what was free at its start. */
    private static final long MOST_CACHED_BYTES = 1L << 30;

    private MessageBlobs() {}

    /** Opens the blob files and serves them to other nodes. */
    public static Blobs start(
            AgoraConfig config, Closing closing, Replication replication, OperationWriter writer, Sources sources)
            throws IOException {
        Duration timeout = config.raft().rpcTimeout();
        BlobFiles files = BlobFiles.open(config.dataPath().resolve(BlobFiles.FOLDER), sources.ticker());
        files.spareSpaceWhile(replication::isShortOfSpace);
        RaftNode raft = replication.raft();
        Blobs.Replica replica = new Blobs.Replica(
                replication.node(),
                replication.store(),
                replication.served(),
                raft.log(),
                raft.rpc(),
                writer,
                frontEnd(config, raft));
        BlobSettings settings = BlobSettings.standard(timeout, timeout.multipliedBy(SILENT_CALLS));
        // After a power cut, a member's rows may lack blobs until it has caught up.
        BooleanSupplier listsAll =
                () -> raft.isInGroup() && raft.readiness().now().isJoined();
        Blobs blobs = closing.add("blobs", new Blobs(files, replica, settings, sources, listsAll));
        replication.store().onBlobs(blobs);
        replication
                .store()
                .takeCopiesFrom(new PeerCopies(
                        raft.rpc(),
                        () -> replication.membership().view().otherReplicas(),
                        replication.store()::soundCopy,
                        timeout));
        blobs.start();
        gossipBacklog(blobs, raft, replication.membership());
        raft.prepareJoin(blobs::prefetch);
        StoreCheck check = closing.add("store check", StoreCheck.start(replication.store()));
        raft.prepareRemoval(holder -> blobs.needOf(holder).or(() -> check.needOf(holder)));
        return blobs;
    }

    private static void gossipBacklog(Blobs blobs, RaftNode raft, Membership membership) {
        raft.readiness().listen(now -> blobs.joined(now.isJoined()));
        blobs.watchBacklog(isFetching -> {
            if (isFetching != membership.view().self().metadata().isFetching()) {
                membership.describe(metadata -> metadata.withFetching(isFetching));
            }
        });
    }

    private static Optional<Blobs.FrontEnd> frontEnd(AgoraConfig config, RaftNode raft) {
        long share = config.dataPath().toFile().getUsableSpace() / 4;
        return config.cluster().replica() == ReplicaKind.NONE
                ? Optional.of(new Blobs.FrontEnd(raft.serving()::node, Math.min(MOST_CACHED_BYTES, share)))
                : Optional.empty();
    }
}
