package dev.agora.core.raft.replication;

import java.util.Iterator;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Gives the chunks of a snapshot in a few buffers that are used again. Ratis keeps each chunk for 24 s after it was sent, in a timer that it never cancels: at
 * 100 MB/s they would take 2.4 GB of the leader's heap (ADR 106). Confined to the thread that sends to one follower.
 */
final class ChunkRing implements Iterator<InstallSnapshotRequestProto> {
    /** Ratis sends no further chunk while so many are unanswered. */
    static final int UNDER_WAY = 8;

    static final int CHUNK_BYTES = 256 * 1024;

    /** One more for the chunk that waits to be sent. So a buffer is used again only when its last chunk was answered. */
    private final byte[][] buffers = new byte[UNDER_WAY + 1][CHUNK_BYTES];

    private final Iterator<InstallSnapshotRequestProto> chunks;
    private int turn;

    ChunkRing(Iterator<InstallSnapshotRequestProto> chunks) {
        this.chunks = chunks;
    }

    @Override
    public boolean hasNext() {
        return chunks.hasNext();
    }

    @Override
    public InstallSnapshotRequestProto next() {
        InstallSnapshotRequestProto.Builder request = chunks.next().toBuilder();
        FileChunkProto.Builder part = request.getSnapshotChunkBuilder().getFileChunksBuilder(0);
        turn = (turn + 1) % buffers.length;
        part.getData().copyTo(buffers[turn], 0);
        part.setData(
                UnsafeByteOperations.unsafeWrap(buffers[turn], 0, part.getData().size()));
        return request.build();
    }
}
