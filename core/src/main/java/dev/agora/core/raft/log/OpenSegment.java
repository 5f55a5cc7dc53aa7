package dev.agora.core.raft.log;

import static dev.agora.core.raft.log.RatisInternals.call;
import static dev.agora.core.raft.log.RatisInternals.open;

import dev.agora.core.raft.directory.OtherLogs;
import dev.agora.core.raft.log.LogInspection.Segment;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that the next start will find what Ratis flushes. The segment's name must be on disk (ADR 92), and must still lead to the file
 * that Ratis writes: a flush also succeeds when that file was removed (ADR 136). Confined to the thread that writes the log; blocks.
 */
final class OpenSegment {
    private static final Field WORKER = open(() -> SegmentedRaftLog.class.getDeclaredField("fileLogWorker"));
    private static final Field STREAM = open(() -> WORKER.getType().getDeclaredField("out"));
    private static final Field BUFFER = open(() -> STREAM.getType().getDeclaredField("out"));
    private static final Field CHANNEL = open(() -> BUFFER.getType().getDeclaredField("fileChannel"));

    /** The segment's file name; for one that existed before, a blank and a remark follow. */
    private static final Field NAME = open(() -> BUFFER.getType().getDeclaredField("name"));

    private final Path group;
    private final Path directory;

    /** The directory of all groups, and the others that were in it when this one was opened. */
    private final Path groups;

    private final List<Path> others;

    /** When {@link #groups} had last changed, at the last flush; null before the first. */
    private @Nullable FileTime groupsChanged;

    /** The segment of the last flush; null before the first. */
    private @Nullable Opened known;

    /** How far it was written before that flush. */
    private long knownBytes;

    /** The last entry of that flush. */
    private long knownIndex;

    /** A segment's channel, its name, and the inode that the name had at the first flush. */
    private record Opened(FileChannel channel, Path file, Object inode) {}

    /** Somebody else has removed or replaced the segment, so entries that this replica has acknowledged may be gone from the disk. */
    static final class ReplacedException extends IOException {
        ReplacedException(Path file) {
            super(file + " was removed or replaced while the node ran");
        }
    }

    /** For a group that Ratis has just made or opened. */
    OpenSegment(RaftStorage storage) throws IOException {
        this.directory = storage.getStorageDir().getCurrentDir().toPath();
        this.group = storage.getStorageDir().getRoot().toPath();
        this.groups = Objects.requireNonNull(group.getParent());
        this.others = OtherLogs.beside(group);
        DurableFiles.sync(group);
        DurableFiles.syncParent(group);
    }

    /** To be called before the entries up to {@code index} count as flushed. It opens no file while the segment stays the same. */
    void requireInPlace(RaftLog log, long index) throws IOException {
        requireNoNewLog();
        Object buffer = call(() -> BUFFER.get(STREAM.get(WORKER.get(log))));
        FileChannel channel = (FileChannel) call(() -> CHANNEL.get(buffer));
        Opened segment = known;
        if (segment == null || !segment.channel.equals(channel)) {
            DurableFiles.sync(directory);
            if (segment != null) {
                requireClosedInPlace(segment);
            }
            Path file = directory.resolve(((String) call(() -> NAME.get(buffer))).split(" ")[0]);
            segment = new Opened(channel, file, attributes(file).fileKey());
            known = segment;
        }
        BasicFileAttributes named = attributes(segment.file);
        knownBytes = channel.position();
        knownIndex = index;
        // The size gives away a file that was replaced before the first flush.
        if (!named.fileKey().equals(segment.inode) || named.size() != channel.size() || lacksKnownBytes(channel)) {
            throw new ReplacedException(segment.file);
        }
    }

    /** A copy of another epoch or cluster leaves this segment alone, and brings an identity that names its own log (ADR 137). */
    private void requireNoNewLog() throws IOException {
        FileTime changed = Files.getLastModifiedTime(groups);
        if (!changed.equals(groupsChanged) && !others.containsAll(OtherLogs.beside(group))) {
            throw new ReplacedException(group);
        }
        groupsChanged = changed;
    }

    /** Ratis renames whatever has the name when a term or a segment ends. It may also have cut the segment, or deleted it. */
    private void requireClosedInPlace(Opened former) throws IOException {
        long start = Segment.of(former.file).orElseThrow().start();
        for (Segment closed : LogInspection.segments(group)) {
            if (closed.start() == start && closed.end().isPresent()) {
                boolean wasCut = closed.end().getAsLong() < knownIndex;
                try (FileChannel file = FileChannel.open(closed.file())) {
                    if (!attributes(closed.file()).fileKey().equals(former.inode)
                            || (!wasCut && lacksKnownBytes(file))) {
                        throw new ReplacedException(closed.file());
                    }
                }
            }
        }
    }

    private BasicFileAttributes attributes(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException gone) {
            // Without the directory of groups the disk may only be away, and the replica waits for it (ADR 89).
            throw DurableFiles.exists(groups) ? new ReplacedException(file) : gone;
        }
    }

    /** The last of the {@link #knownBytes} hold a checksum or the header. An older copy has zeros in their place, or ends sooner. */
    private boolean lacksKnownBytes(FileChannel file) throws IOException {
        ByteBuffer last = ByteBuffer.allocate(Long.BYTES);
        file.read(last, knownBytes - Long.BYTES);
        return last.getLong(0) == 0;
    }
}
