package dev.agora.core.raft.directory;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.wireformat.raft.IdentityRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data directory: locked while open, with its identity on disk. Each change of the identity is fsynced before it is seen. Safe for
 * all threads. File {@code identity}: an {@link IdentityRecord} as {@link CheckedFile} writes it; {@code identity.copy} is read when that is damaged.
 */
public final class DataDirectory implements AutoCloseable {
    /** Subdirectory of the store. */
    public static final String STORE = "store";

    /** Subdirectory of the log. */
    public static final String RAFT = "raft";

    /** Subdirectory of the search index, which fits only the store that it was made from. */
    public static final String SEARCH = "search";

    private static final Logger log = LoggerFactory.getLogger(DataDirectory.class);
    private static final String REMEDY =
            "restore it from a copy of this directory, or move the data directory away: the node then rejoins its cluster empty";

    /** The file that says whose directory it is. */
    public static final String IDENTITY = "identity";

    private static final String COPY = "identity.copy";

    private final Path path;
    private final DataLoss loss;

    /** Held to the end: a directory that was moved away under the node is still in use. */
    private final DirectoryLock first;

    private volatile DirectoryLock lock; // Published to the thread that closes.
    private Identity identity;

    private DataDirectory(Path path, DirectoryLock lock, Identity identity, DataLoss loss) {
        this.path = path;
        this.first = lock;
        this.lock = lock;
        this.identity = identity;
        this.loss = loss;
    }

    /**
     * Opens or creates a data directory and locks it.
     *
     * @param node the node id from the settings; empty takes the one on disk
     * @param otherwise the node id of an empty directory when the settings name none
     * @throws IOException when it is in use, corrupt, of another node, or not writable; the message says the remedy
     */
    public static DataDirectory open(Path path, Optional<NodeId> node, NodeId otherwise, RandomSource random)
            throws IOException {
        Files.createDirectories(path);
        DirectoryLock lock = DirectoryLock.take(path);
        try {
            DataLoss loss = new DataLoss();
            setAsideIfOrdered(path, random, loss);
            Identity identity;
            if (DurableFiles.exists(path.resolve(IDENTITY))) {
                OtherLogs.setAside(path, read(path));
                setAsideIfLogIsGone(path, random, loss);
                identity = read(path);
                if (node.isPresent() && !node.get().equals(identity.node())) {
                    throw new IOException("data directory " + path + " belongs to node " + identity.node()
                            + ", but cluster.node-id is " + node.get() + "; set it to " + identity.node()
                            + " or choose another data.path");
                }
            } else {
                refuseOrphanedData(path);
                forgetIndex(path.resolve(SEARCH));
                OrphanedBlobs.expect(path);
                identity = Identity.empty(node.orElse(otherwise), random.dataId());
                write(path, identity);
            }
            return new DataDirectory(path, lock, identity, loss);
        } catch (IOException | RuntimeException failure) {
            lock.close();
            throw failure;
        }
    }

    /** Whether {@code path} is a data directory with a cluster in it; one that cannot be read counts as none. */
    static boolean holdsCluster(Path path) {
        try {
            return Files.isRegularFile(path.resolve(IDENTITY))
                    && read(path).cluster().isPresent();
        } catch (IOException unreadable) {
            log.debug("{} is passed over: {}", path, unreadable.getMessage());
            return false;
        }
    }

    private static void setAsideIfOrdered(Path path, RandomSource random, DataLoss loss) throws IOException {
        Optional<SetAside.Order> given = SetAside.ordered(path);
        if (given.isEmpty()) {
            return;
        }
        SetAside.Order order = given.get();
        if (order.folder().isPresent()) {
            order.moveTo(order.folder().get());
            // A start that was killed here has left the new identity, and gives it another data id: that harms nobody.
            write(path, read(path).renewed(order.cluster(), random.dataId()));
        }
        if (order.back().isPresent()) {
            takeBack(order, order.back().get());
        } else {
            loss.setAside(order.folder().orElseThrow(), order.record().getReason());
        }
        order.done();
    }

    private static void takeBack(SetAside.Order order, Path folder) throws IOException {
        if (DurableFiles.exists(folder.resolve(IDENTITY))) { // Else a start was killed while it removed the folder.
            Identity former = read(folder);
            order.moveFrom(folder);
            write(order.data(), former);
        }
        if (!DurableFiles.exists(folder.resolve(STORE))) {
            DurableFiles.deleteTree(folder);
            DurableFiles.syncParent(folder);
        }
    }

    /** A replica without its log is in doubt, and asks the voters that its mark names. Without those it can only join anew. */
    private static void setAsideIfLogIsGone(Path path, RandomSource random, DataLoss loss) throws IOException {
        Identity identity = read(path);
        Optional<ClusterEpoch> replica = identity.replica();
        if (replica.isPresent() && !DurableFiles.exists(group(path, replica.get())) && !knowsVoters(path, identity)) {
            Instant lastUse = Files.getLastModifiedTime(path).toInstant();
            SetAside.order(path, replica.get().cluster(), "its log is gone; find out what removed it", () -> lastUse);
            setAsideIfOrdered(path, random, loss);
        }
    }

    private static boolean knowsVoters(Path path, Identity identity) throws IOException {
        return LogMark.read(path, identity.data())
                .filter(found -> !found.marked().voters().in(identity.epoch()).isEmpty())
                .isPresent();
    }

    static Path group(Path path, ClusterEpoch replica) {
        return path.resolve(RAFT).resolve(replica.uuid().toString());
    }

    private static void refuseOrphanedData(Path path) throws IOException {
        if (DurableFiles.exists(path.resolve(RAFT)) || DurableFiles.exists(path.resolve(STORE))) {
            throw new IOException(
                    "data directory " + path + " holds data but no identity; restore the file " + path.resolve(IDENTITY)
                            + " from " + COPY + ", or move the directory away: the node then rejoins empty");
        }
    }

    /** The identity that a directory holds. */
    public static Identity read(Path path) throws IOException {
        Path stored = path.resolve(IDENTITY);
        Path copy = path.resolve(COPY);
        try {
            return readFile(stored);
        } catch (IOException damaged) {
            if (!Files.exists(copy)) {
                throw damaged;
            }
            Identity identity = readFile(copy);
            log.warn("{}; {} is used and the file is written anew", damaged.getMessage(), copy);
            write(path, identity);
            return identity;
        }
    }

    private static Identity readFile(Path stored) throws IOException {
        byte[] content = CheckedFile.read(stored, REMEDY);
        try {
            return Records.read(IdentityRecord.parseFrom(content));
        } catch (InvalidProtocolBufferException | IllegalArgumentException unreadable) {
            throw CheckedFile.corrupt(stored, "it cannot be read", REMEDY, unreadable);
        }
    }

    static void write(Path path, Identity identity) throws IOException {
        byte[] content = Records.write(identity).toByteArray();
        CheckedFile.write(path.resolve(COPY), content); // First, so that it never lacks a promise that was given.
        CheckedFile.write(path.resolve(IDENTITY), content);
    }

    /** The directory. */
    public Path path() {
        return path;
    }

    /** Where the log and the snapshots of an epoch are. */
    public Path group(ClusterEpoch replica) {
        return group(path, replica);
    }

    /** What this start found to be lost. */
    public DataLoss loss() {
        return loss;
    }

    /** Who it is now. */
    public synchronized Identity identity() {
        return identity;
    }

    /** Changes the identity; on disk when this returns. @throws UncheckedIOException when it cannot be written; nothing has changed then */
    public synchronized Identity change(UnaryOperator<Identity> change) {
        Identity next = change.apply(identity);
        if (!next.equals(identity)) {
            try {
                write(path, next);
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot write the identity in " + path, failure);
            }
            identity = next;
        }
        return next;
    }

    /**
     * Locks it again if somebody has removed the lock's file. That keeps a second process out, and tells the next start that what this node
     * writes into an emptied directory is a node's. For one thread, and not once it is closed.
     */
    public void keepLock() throws IOException {
        DirectoryLock former = lock;
        if (former.isDisplaced()) {
            lock = first.isDisplaced() ? DirectoryLock.take(path) : first;
            if (!former.equals(first)) {
                former.close();
            }
            log.warn("the lock in {} was removed or replaced while the node ran, and is taken again", path);
        }
    }

    /** Writes the identity again if somebody has removed its file and left the log. Returns whether the file is there now. */
    public boolean keepIdentity() throws IOException {
        return DurableFiles.exists(path.resolve(IDENTITY)) || writeIdentityAgain();
    }

    private synchronized boolean writeIdentityAgain() throws IOException {
        Optional<ClusterEpoch> replica = identity.replica();
        if (replica.isEmpty() || !DurableFiles.exists(group(replica.get()))) {
            return false;
        }
        write(path, identity);
        log.warn("{} was removed while the node ran, and is written again", path.resolve(IDENTITY));
        return true;
    }

    /** Unlocks it. Idempotent. */
    @Override
    public void close() throws IOException {
        try (first) {
            lock.close();
        }
    }

    /** The ids in an earlier search index would name other users' mail. Only Lucene's commit points go, for a new directory may hold files that are not ours. */
    private static void forgetIndex(Path search) throws IOException {
        if (Files.isDirectory(search)) {
            for (Path commit : DurableFiles.entries(search, "segments_*")) {
                Files.delete(commit);
            }
        }
    }
}
