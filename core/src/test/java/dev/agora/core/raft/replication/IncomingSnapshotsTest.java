package dev.agora.core.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agora.core.wireformat.raft.SnapshotOffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a follower keeps of a transfer that was broken off after its first file. */
class IncomingSnapshotsTest {
    private static final long TERM = 7;
    private static final String ROWS = "rows";

    private final AtomicLong nanos = new AtomicLong();
    private final IncomingSnapshots incoming = new IncomingSnapshots(nanos::get);

    @TempDir
    private Path home = Path.of("");

    @BeforeEach
    void breakOff() throws IOException {
        offer(TERM, "first", ROWS.length());
        send(TERM, "first", 0, "a.sst");
    }

    private Path folder() {
        return home.resolve("tmp");
    }

    private List<String> offer(long term, String transfer, long length) {
        SnapshotOffer.Builder offer = SnapshotOffer.newBuilder().setTerm(term).setTransfer(transfer);
        return incoming.answer(
                folder(),
                offer.putAllFiles(Map.of("a.sst", length, "b.sst", length)).build());
    }

    private Path received(String transfer, String name) {
        return folder().resolve("snapshot-" + transfer).resolve("snapshot.0_0").resolve(name);
    }

    /** Sends a file in one chunk, and writes it where Ratis would. */
    private void send(long term, String transfer, int index, String name) throws IOException {
        InstallSnapshotRequestProto request = InstallSnapshotRequestProto.newBuilder()
                .setLeaderTerm(term)
                .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                        .setRequestId(transfer)
                        .setRequestIndex(index)
                        .addFileChunks(FileChunkProto.newBuilder()
                                .setFilename("sm/snapshot.0_0/" + name)
                                .setDone(true)))
                .build();
        incoming.take(folder(), request, _ -> {
            Files.writeString(received(transfer, name), ROWS);
            return InstallSnapshotReplyProto.newBuilder()
                    .setResult(InstallSnapshotResult.SUCCESS)
                    .build();
        });
    }

    @Test
    void putsAKeptFileIntoTheNextTransfer() throws IOException {
        assertThat(offer(TERM, "second", ROWS.length())).containsExactly("a.sst");

        send(TERM, "second", 0, "b.sst");

        assertThat(received("second", "a.sst")).hasContent(ROWS);
        assertThat(folder().resolve("snapshot-first")).doesNotExist();
    }

    @Test
    void keepsNoFileOfAnotherLength() {
        assertThat(offer(TERM, "second", ROWS.length() + 1)).isEmpty();
    }

    @Test
    void removesTheFilesOfAnEarlierLeader() throws IOException {
        assertThat(offer(TERM + 1, "second", ROWS.length())).isEmpty();

        send(TERM + 1, "second", 0, "b.sst");

        assertThat(folder().toFile().list()).containsExactlyInAnyOrder("snapshot-second", "whole-8");
    }

    @Test
    void refusesATransferThatWasNotOfferedLast() {
        offer(TERM, "second", ROWS.length());
        offer(TERM, "third", ROWS.length());

        assertThatIOException()
                .isThrownBy(() -> send(TERM, "second", 0, "b.sst"))
                .withMessageContaining("leaves out");
    }

    @Test
    void keepsTheFilesForAnHour() throws IOException {
        nanos.set(IncomingSnapshots.PATIENCE.toNanos());

        incoming.expire(folder());

        assertThat(offer(TERM, "second", ROWS.length())).containsExactly("a.sst");
    }

    @Test
    void endsATransferWhoseFilesHaveExpired() throws IOException {
        nanos.set(IncomingSnapshots.PATIENCE.toNanos() + 1);

        incoming.expire(folder());

        assertThat(folder()).doesNotExist();
        assertThatIOException()
                .isThrownBy(() -> send(TERM, "first", 1, "b.sst"))
                .withMessageContaining("is over");
    }
}
