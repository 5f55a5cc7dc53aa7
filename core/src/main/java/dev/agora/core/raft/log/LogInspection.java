package dev.agora.core.raft.log;

import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.util.SizeInBytes;

/** Reads the log of a group that no server has open, with its checksums. */
public final class LogInspection {
    private static final int CHECKSUM_BYTES = 4;
    private static final TermIndex NONE = TermIndex.valueOf(0, -1);
    private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf(64L * 1024 * 1024);

    private final Path group;
    private final Consumer<LogEntryProto> reader;
    private TermIndex last = NONE;

    /** The length of the segment that was read last, up to the end of its last sound entry; 0 when it has none. */
    private long soundBytes;

    /** Whether a segment has a bad sector. Acknowledged entries may lie behind it. */
    private boolean isUnreadable;

    private Optional<Tail> tail = Optional.empty();
    private List<Founder> voters = List.of();

    /** Whether the voters come from an entry of a segment, which has a checksum. */
    private boolean areVotersChecked;

    private List<Path> stale = List.of();
    private Optional<String> configurationDamage = Optional.empty();

    private LogInspection(Path group, Consumer<LogEntryProto> reader) {
        this.group = group;
        this.reader = reader;
    }

    /**
     * What was found.
     *
     * @param last the last entry that can be read, or that a snapshot contains; index -1 for none
     * @param voters the voters that the log names last, while the group changes those before the change; empty when it names none
     * @param areVotersChecked false when only {@code raft-meta.conf} names them, which has no checksum
     * @param damage what is wrong behind that entry, if anything
     * @param tail the last segment; empty when there is none, or when there is other damage than its torn end
     * @param stale segments that a snapshot has replaced and that a gap follows: a kill during an install leaves them, and a failed purge
     */
    public record Finding(
            TermIndex last,
            List<Founder> voters,
            boolean areVotersChecked,
            Optional<String> damage,
            Optional<Tail> tail,
            List<Path> stale) {
        Finding withVoters(List<Founder> others) {
            return new Finding(last, others, areVotersChecked, damage, tail, stale);
        }

        /** A log that was never written to names no voters: those of the founding are meant. */
        List<Founder> votersOrFounders(Identity identity) {
            return voters.isEmpty() ? identity.founding().map(Founding::members).orElse(List.of()) : voters;
        }

        long lastIndex() {
            return last.getIndex();
        }
    }

    /** The last segment, the index of its first entry, and its length without a torn end or padding. */
    public record Tail(Path file, long start, long soundBytes) {}

    /** Inspects the directory of a group. @throws IOException when the disk gives an error that may pass */
    public static Finding of(Path group) throws IOException {
        LogInspection inspection = new LogInspection(group, entry -> {});
        inspection.readConfiguration();
        TermIndex snapshot = snapshot(group);
        Optional<String> damage = inspection.readSegments(snapshot);
        TermIndex last = snapshot.getIndex() > inspection.last.getIndex() ? snapshot : inspection.last;
        Optional<Tail> tail = inspection.tail.filter(_ -> inspection.configurationDamage.isEmpty());
        return new Finding(
                last,
                inspection.voters,
                inspection.areVotersChecked,
                inspection.configurationDamage.or(() -> damage),
                tail,
                inspection.stale);
    }

    private static TermIndex snapshot(Path group) throws IOException {
        return CheckpointStorage.newest(group.resolve("sm"))
                .map(CheckpointStorage::at)
                .orElse(NONE);
    }

    /** Gives the entries of one segment to {@code reader}, ascending; false when damage ends them early. */
    static boolean read(Path group, Segment segment, Consumer<LogEntryProto> reader) throws IOException {
        return new LogInspection(group, reader).read(segment).isEmpty();
    }

    /** The configuration of entries that a snapshot has replaced, as Ratis keeps it beside the log. */
    private void readConfiguration() throws IOException {
        Path file = group.resolve("current").resolve("raft-meta.conf");
        if (DurableFiles.exists(file)) {
            try {
                noteVoters(LogEntryProto.parseFrom(Files.readAllBytes(file)));
            } catch (IOException damaged) {
                var _ = BadSectors.haveCaused(damaged, file); // Throws unless the damage lasts.
                configurationDamage = Optional.of(file.getFileName() + " cannot be read: " + damaged.getMessage());
            }
        }
    }

    private void noteVoters(LogEntryProto entry) {
        if (entry.hasConfigurationEntry()) {
            RaftConfigurationProto named = entry.getConfigurationEntry();
            voters = (named.getOldPeersCount() > 0 ? named.getOldPeersList() : named.getPeersList())
                    .stream()
                            .flatMap(peer -> PeerNames.founder(RaftPeerId.valueOf(peer.getId())).stream())
                            .distinct()
                            .sorted()
                            .toList();
        }
    }

    private Optional<String> readSegments(TermIndex snapshot) throws IOException {
        List<Segment> segments = segments(group);
        if (!segments.isEmpty() && segments.getFirst().start() > snapshot.getIndex() + 1) {
            return Optional.of("no snapshot holds the entries before log segment " + segments.getFirst());
        }
        for (Segment segment : segments) {
            if (last.getIndex() >= 0 && segment.start() != last.getIndex() + 1) {
                if (segment.start() <= last.getIndex() || segment.start() > snapshot.getIndex() + 1) {
                    return Optional.of("log segment " + segment + " does not follow entry " + last.getIndex());
                }
                noteStale(segments.subList(0, segments.indexOf(segment)));
            }
            Optional<String> damage = read(segment);
            if (segment.equals(segments.getLast()) && !isUnreadable) {
                tail = Optional.of(new Tail(segment.file(), segment.start(), soundBytes));
                if (Math.max(last.getIndex(), segment.start() - 1) < snapshot.getIndex()) {
                    noteStale(segments);
                }
            }
            if (damage.isPresent()) {
                return damage;
            }
        }
        return Optional.empty();
    }

    private void noteStale(List<Segment> segments) throws IOException {
        voters = List.of(); // Those that these segments name go with them.
        areVotersChecked = false;
        readConfiguration();

        stale = segments.stream().map(Segment::file).toList();
    }

    /** Bytes of the segments that begin behind an entry; a server may have the log open. */
    public static long bytesAfter(Path group, long index) throws IOException {
        return segments(group).stream()
                .filter(segment -> segment.start() > index)
                .mapToLong(segment -> segment.file().toFile().length())
                .sum();
    }

    static List<Segment> segments(Path group) throws IOException {
        Path current = group.resolve("current");
        if (!DurableFiles.exists(current)) {
            return List.of();
        }
        return DurableFiles.entries(current).stream()
                .flatMap(file -> Segment.of(file).stream())
                .sorted(Comparator.comparingLong(Segment::start))
                .toList();
    }

    private Optional<String> read(Segment segment) throws IOException {
        soundBytes = 0;
        if (segment.end().isEmpty() && Files.size(segment.file()) == 0) {
            return Optional.empty();
        }
        // Given the name of an open segment, Ratis would delete the file if it cannot find out its length.
        LogSegmentPath known = LogSegmentPath.matchLogSegment(
                Path.of("log_" + segment.start() + "-" + segment.end().orElse(Long.MAX_VALUE)));
        try {
            LogSegment.readSegmentFile(
                    segment.file().toFile(),
                    known.getStartEnd(),
                    MAX_ENTRY,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    this::note);
        } catch (IOException | RuntimeException unreadable) {
            isUnreadable = BadSectors.haveCaused(unreadable, segment.file());
            return Optional.of("log segment " + segment + " cannot be read after entry " + last.getIndex() + ": "
                    + String.valueOf(unreadable.getMessage()));
        }
        return segment.end().isPresent() && last.getIndex() != segment.end().getAsLong()
                ? Optional.of("log segment " + segment + " ends with entry " + last.getIndex())
                : Optional.empty();
    }

    private void note(LogEntryProto entry) {
        soundBytes = Math.max(soundBytes, SegmentedRaftLogFormat.getHeaderLength())
                + CodedOutputStream.computeMessageSizeNoTag(entry)
                + CHECKSUM_BYTES;
        last = TermIndex.valueOf(entry.getTerm(), entry.getIndex());
        noteVoters(entry);
        areVotersChecked |= entry.hasConfigurationEntry();
        reader.accept(entry);
    }

    /** A file of the log; one without end is still written to. */
    record Segment(Path file, long start, OptionalLong end) {
        private static final Pattern NAME = Pattern.compile("log_(?:(\\d+)-(\\d+)|inprogress_(\\d+))");

        static Optional<Segment> of(Path file) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (!name.matches()) {
                return Optional.empty();
            }
            return Optional.of(
                    name.group(3) == null
                            ? new Segment(
                                    file, Long.parseLong(name.group(1)), OptionalLong.of(Long.parseLong(name.group(2))))
                            : new Segment(file, Long.parseLong(name.group(3)), OptionalLong.empty()));
        }

        @Override
        public String toString() {
            return file.getFileName().toString();
        }
    }
}
