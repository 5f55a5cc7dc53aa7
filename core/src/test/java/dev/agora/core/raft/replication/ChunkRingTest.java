package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** Chunks that are under way keep their bytes, and the answered ones hold no memory of their own. */
final class ChunkRingTest {
    @Test
    void usesABufferAgainOnlyOnceItsChunkIsAnswered() {
        List<InstallSnapshotRequestProto> read =
                IntStream.range(100, 150).mapToObj(ChunkRingTest::chunk).toList();
        ChunkRing ring = new ChunkRing(read.iterator());
        List<InstallSnapshotRequestProto> sent = new ArrayList<>();

        while (ring.hasNext()) {
            sent.add(ring.next());
            int answered = Math.max(0, sent.size() - 1 - ChunkRing.UNDER_WAY);
            assertThat(sent.subList(answered, sent.size())).isEqualTo(read.subList(answered, sent.size()));
        }

        assertThat(sent.stream()
                        .map(each -> each.getSnapshotChunk()
                                .getFileChunks(0)
                                .getData()
                                .toStringUtf8())
                        .distinct())
                .hasSize(ChunkRing.UNDER_WAY + 1);
    }

    private static InstallSnapshotRequestProto chunk(int number) {
        FileChunkProto.Builder part = FileChunkProto.newBuilder()
                .setChunkIndex(number)
                .setData(ByteString.copyFromUtf8(Integer.toString(number)));
        return InstallSnapshotRequestProto.newBuilder()
                .setSnapshotChunk(
                        SnapshotChunkProto.newBuilder().setRequestIndex(number).addFileChunks(part))
                .build();
    }
}
