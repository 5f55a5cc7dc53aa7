package dev.agora.core.raft.replication;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Writes the chunks of one transfer of a snapshot into files, checks each file, and syncs many at once. Ratis would wait for the disk once for each file, and a
 * store has hundreds of small ones (ADR 132). Called by {@link IncomingSnapshots}, one thread at a time.
 */
final class ChunkWriter {
    /** Whole files are synced when they have so many bytes together, for a transfer that is broken off loses the others. */
    static final long UNSYNCED_BYTES = 1024 * 1024;

    private final Path folder;
    private final MessageDigest digest = MD5FileUtil.newMD5();
    private final List<Path> unsynced = new ArrayList<>();
    private long unsyncedBytes;

    /** Writes into a folder that exists. */
    ChunkWriter(Path folder) {
        this.folder = folder;
    }

    /**
     * Writes the next chunk. After the last one all files are on disk.
     *
     * @return the files that are whole and on disk since this call
     * @throws IOException when the disk fails, or a file does not have the leader's checksum
     */
    List<Path> write(SnapshotChunkProto chunk) throws IOException {
        for (FileChunkProto part : chunk.getFileChunksList()) {
            append(part);
        }
        if (!chunk.getDone() && unsynced.size() < DurableFiles.SYNCS_AT_ONCE && unsyncedBytes < UNSYNCED_BYTES) {
            return List.of();
        }
        List<Path> whole = List.copyOf(unsynced);
        DurableFiles.syncAll(whole);
        unsynced.clear();
        unsyncedBytes = 0;
        return whole;
    }

    private void append(FileChunkProto part) throws IOException {
        Path file = folder.resolve(Path.of(part.getFilename()).getFileName());
        StandardOpenOption mode = part.getOffset() == 0 ? StandardOpenOption.CREATE_NEW : StandardOpenOption.APPEND;
        try (OutputStream out = Files.newOutputStream(file, mode)) {
            part.getData().writeTo(out);
        }
        digest.update(part.getData().asReadOnlyByteBuffer());
        if (part.getDone()) {
            if (!MessageDigest.isEqual(digest.digest(), part.getFileDigest().toByteArray())) {
                throw new IOException(file + " does not have the checksum that the leader sent with it");
            }
            unsynced.add(file);
            unsyncedBytes += part.getOffset() + part.getData().size();
        }
    }
}
