package dev.agora.core.raft.log;

import dev.agora.core.raft.directory.Identity;
import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.WallClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mends the two small files that Ratis keeps beside its log: {@code raft-meta} with the term and the vote, {@code raft-meta.conf} with the
 * members. Ratis replaces them by a file written beside, and does so even when that write failed for lack of space, which leaves them empty.
 */
public final class RaftMeta {
    private static final Logger log = LoggerFactory.getLogger(RaftMeta.class);
    private static final String CURRENT = "current";
    private static final String VOTE = "raft-meta";
    private static final String MEMBERS = "raft-meta.conf";
    /** Java's properties, in any order. */
    private static final Pattern READABLE =
            Pattern.compile("(?s)(?=.*^term=(\\d{1,18})$)(?=.*^votedFor=).*", Pattern.MULTILINE);

    /** More elections than there can be between two leaders. */
    private static final long TERMS_AHEAD = 1_000_000;

    private RaftMeta() {}

    /**
     * Brings {@code raft-meta} up to the last vote; to be called before Ratis opens the group. When the file is lost while there is a log, the vote that was in it
     * may count, so the node goes on in a term in which nobody has voted yet: the time in milliseconds, and far beyond the log's last term.
     *
     * A node that joins and has no entry yet has given no vote that counts, so it spares the others an election.
     *
     * @param group directory of the group
     * @param identity who the node is
     */
    public static void mendVote(Path group, Identity identity, WallClock clock) {
        Path file = group.resolve(CURRENT).resolve(VOTE);
        try {
            boolean isLost = DurableFiles.exists(file) ? term(file).isEmpty() : hasOtherFiles(file);
            if (isLost) {
                long term = nextTerm(group, identity, clock);
                write(group, term);
                log.warn("{} was empty or damaged, as a full disk leaves it; the node goes on in term {}", file, term);
            } else {
                finishVote(file);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(file + " is lost and cannot be written anew: " + failed, failed);
        }
    }

    /** Ratis syncs a vote under a temporary name, and gives it without syncing the rename. After a power failure it would delete that file, and could vote again (ADR 92). */
    private static void finishVote(Path file) throws IOException {
        Path given = AtomicFileOutputStream.getTemporaryFile(file.toFile()).toPath();
        OptionalLong stored = term(file);
        if (stored.isPresent() && term(given).orElse(-1) >= stored.getAsLong()) {
            DurableFiles.replace(file, Files.readAllBytes(given));
        }
    }

    /** Raises the stored term to that of the log's last entry. After one failed write of it, Ratis takes entries of the new term without another. */
    static void raiseTerm(Path group, long logged) throws IOException {
        if (term(group.resolve(CURRENT).resolve(VOTE)).orElse(logged) < logged) {
            write(group, logged);
        }
    }

    /** Writes {@code raft-meta} with a term in which this node has not voted; on disk when this returns. */
    static void write(Path group, long term) throws IOException {
        Path current = Files.createDirectories(group.resolve(CURRENT));
        DurableFiles.replace(
                current.resolve(VOTE), ("term=" + term + "\nvotedFor=\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Empty when the file is absent or holds no vote. */
    private static OptionalLong term(Path file) throws IOException {
        Matcher stored = READABLE.matcher(DurableFiles.exists(file) ? BadSectors.textOrEmpty(file) : "");
        return stored.matches() ? OptionalLong.of(Long.parseLong(stored.group(1))) : OptionalLong.empty();
    }

    private static boolean hasOtherFiles(Path file) throws IOException {
        Path directory = file.getParent();
        if (directory == null || !DurableFiles.exists(directory)) {
            return false;
        }
        return DurableFiles.entries(directory).stream().anyMatch(other -> !other.equals(file));
    }

    /** The term to go on in: one without votes when the node may have voted, else the log's, which no leader is behind. */
    private static long nextTerm(Path group, Identity identity, WallClock clock) throws IOException {
        LogInspection.Finding found = LogInspection.of(group);
        // A replica with entries votes even when they do not name it as a voter (ADR 111).
        boolean mayHaveVoted =
                found.lastIndex() > 0 || found.votersOrFounders(identity).contains(identity.founder());
        long last = Math.max(0, found.last().getTerm());
        return mayHaveVoted ? Math.max(clock.millis(), last + TERMS_AHEAD) : last;
    }

    /** Writes {@code raft-meta.conf} anew when it is empty or old, from the members that the running replica knows and has applied. */
    public static void mendMembers(RaftServer.Division division, long appliedIndex) {
        Path file = membersIn(division.getRaftStorage());
        RaftConfiguration members = division.getRaftConf();
        long index = members.getLogEntryIndex();
        try {
            if (index >= 0 && index <= appliedIndex && isOlder(file, index)) {
                long term = division.getInfo().getCurrentTerm();
                DurableFiles.replace(
                        file,
                        LogProtoUtils.toLogEntryProto(members, term, index).toByteArray());
                log.info("{} was empty or old, as a failed write leaves it; it is written anew", file);
            }
        } catch (IOException failed) {
            log.debug("{} is looked at again with the next heartbeat", file, failed);
        }
    }

    /** Ratis only logs that it cannot read the members, and goes on with the founders. A node that began alone would elect itself. */
    static void requireMembersRead(RaftStorage storage, RaftConfiguration read) throws IOException {
        Path file = membersIn(storage);
        if (read.getLogEntryIndex() < 0 && storedIndex(file) >= 0) {
            throw new IOException(file + " cannot be read; look at the device");
        }
    }

    private static boolean isOlder(Path file, long index) throws IOException {
        try {
            return storedIndex(file) < index;
        } catch (InvalidProtocolBufferException half) {
            return true;
        }
    }

    /** Index of the entry that named the members in the file; -1 when it names none. */
    private static long storedIndex(Path file) throws IOException {
        LogEntryProto stored =
                LogEntryProto.parseFrom(DurableFiles.exists(file) ? Files.readAllBytes(file) : new byte[0]);
        return stored.hasConfigurationEntry() ? stored.getIndex() : -1;
    }

    private static Path membersIn(RaftStorage storage) {
        return storage.getStorageDir().getCurrentDir().toPath().resolve(MEMBERS);
    }
}
