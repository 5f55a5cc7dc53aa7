package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files count as whole and on disk, and when. The fault {@code slow-joiner} shows what that saves. */
class ChunkWriterTest {
    private static final byte[] ROWS = {1, 2, 3};

    @TempDir
    private Path folder = Path.of("");

    private ChunkWriter writer = new ChunkWriter(folder);

    @BeforeEach
    void begin() {
        writer = new ChunkWriter(folder);
    }

    /** A file in one part, as a leader sends it. */
    static FileChunkProto.Builder whole(String name, byte[] content) {
        return FileChunkProto.newBuilder()
                .setFilename("sm/snapshot.0_0/" + name)
                .setData(ByteString.copyFrom(content))
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(content)))
                .setDone(true);
    }

    private List<Path> write(FileChunkProto.Builder part, boolean isLast) throws IOException {
        return writer.write(SnapshotChunkProto.newBuilder()
                .addFileChunks(part)
                .setDone(isLast)
                .build());
    }

    @Test
    void syncsSmallFilesTogether() throws IOException {
        for (int number = 1; number < DurableFiles.SYNCS_AT_ONCE; number++) {
            assertThat(write(whole(number + ".sst", ROWS), false)).isEmpty();
        }

        assertThat(write(whole("full.sst", ROWS), false)).hasSize(DurableFiles.SYNCS_AT_ONCE);
        assertThat(write(whole("next.sst", ROWS), false)).isEmpty();
    }

    @Test
    void syncsTheRestWithTheLastChunk() throws IOException {
        write(whole("a.sst", ROWS), false);

        assertThat(write(whole("empty.log", new byte[0]), true))
                .containsExactly(folder.resolve("a.sst"), folder.resolve("empty.log"));
    }

    @Test
    void joinsThePartsOfAFile() throws IOException {
        ByteString rows = ByteString.copyFrom(ROWS);
        write(whole("a.sst", ROWS).setData(rows.substring(0, 2)).setDone(false), false);

        write(whole("a.sst", ROWS).setData(rows.substring(2)).setOffset(2), true);

        assertThat(folder.resolve("a.sst")).hasBinaryContent(ROWS);
    }

    @Test
    void refusesAFileThatChangedOnItsWay() {
        FileChunkProto.Builder changed = whole("a.sst", ROWS).setData(ByteString.copyFrom(new byte[] {1, 2, 4}));

        assertThatIOException().isThrownBy(() -> write(changed, true)).withMessageContaining("checksum");
    }

    @Test
    void writesNothingOutsideItsFolder() throws IOException {
        assertThat(write(whole("../../../a.sst", ROWS), true)).containsExactly(folder.resolve("a.sst"));
    }
}
