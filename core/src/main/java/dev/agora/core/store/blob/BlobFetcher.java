package dev.agora.core.store.blob;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.LaneTimer;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.row.LargeBlob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the blobs that this replica's rows refer to and its disk lacks, or holds damaged. It asks the nearest node first and retries for ever, with
 * pauses that grow to {@value MissingBlob#LONGEST_PAUSE_MILLIS} ms, or further after damaged copies. The table is derived from rows and files and not stored. Safe
 * for all threads.
 */
final class BlobFetcher {
    /** Fetches that nobody waits for. The {@link FetchWindow} decides how many of them use the link. */
    private static final int MOST_UNASKED = 16;

    /** Fetches for readers; further ones wait. */
    private static final int MOST_ASKED = 4;

    /** New mail often reaches the slowest replica a moment after its entry. That is no backlog. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** When more are missing at once, the replica was cut off or cannot keep up. */
    static final int MOST_NEW = 100;

    private static final int MOST_WAITS = 10;
    private static final Logger log = LoggerFactory.getLogger(BlobFetcher.class);

    private final BlobFiles files;
    private final Blobs.Replica replica;
    private final Sources sources;
    private final BlobSettings settings;
    private final ExecutorService threads;
    private final Lane lane;
    private final ChunkCalls calls;
    private final Repeats ownFailures = new Repeats(Duration.ofSeconds(10));
    private final Repeats misses = new Repeats(Duration.ofSeconds(10));
    private final Repeats arrivals = new Repeats(Duration.ofSeconds(10));
    private final Semaphore fetches = new Semaphore(MOST_ASKED, true);
    private final AtomicLong copiedOfAll = new AtomicLong();

    /** Blobs whose next try is due and that nobody waits for. Confined to the lane, as is the number of their tries under way. */
    private final SequencedSet<MissingBlob> due = new LinkedHashSet<>();

    private int unasked;
    /** Looks again whether the disk has room for them. */
    private @Nullable LaneTimer nextLook;

    private final Map<BlobId, MissingBlob> missing = new ConcurrentHashMap<>();

    /** Those of them that have a damaged file. The inventory would not find them again. */
    private final Set<BlobId> damaged = ConcurrentHashMap.newKeySet();

    /** Damaged blobs that the others were asked for in vain: not each reader is to wait for that again. */
    private final Cache<BlobId, Boolean> asked =
            Caches.builder().expireAfterWrite(Duration.ofMinutes(5)).build();

    /** Published to the threads that find blobs missing. */
    private volatile boolean isJoined;

    BlobFetcher(
            BlobFiles files,
            Blobs.Replica replica,
            Sources sources,
            BlobSettings settings,
            ExecutorService threads,
            Lane lane) {
        this.files = files;
        this.replica = replica;
        this.sources = sources;
        this.settings = settings;
        this.threads = threads;
        this.lane = lane;
        this.calls = new ChunkCalls(replica.rpc(), settings, sources.ticker());
    }

    /** Number of blobs that are missing, and that {@code holder} may have. */
    int missing(NodeId holder) {
        return (int) missing.values().stream()
                .filter(wanted -> !wanted.lackedBy.contains(holder))
                .count();
    }

    /** Notes whether the node has joined its cluster. What it finds missing before that is backlog at once. */
    void joined(boolean now) {
        isJoined = now;
    }

    boolean isJoined() {
        return isJoined;
    }

    /** Number of missing blobs that are overdue, without those that all {@code others} lack too. */
    int backlog(List<NodeId> others) {
        long now = sources.ticker().nanos();
        return (int) missing.values().stream()
                .filter(wanted -> now - wanted.overdueNanos >= 0 && !wanted.lackedBy.containsAll(others))
                .count();
    }

    private MissingBlob newlyMissing(LargeBlob blob) {
        boolean mayBeNew = isJoined && missing.size() < MOST_NEW;
        return new MissingBlob(blob, sources.ticker().nanos() + (mayBeNew ? GRACE.toNanos() : 0));
    }

    /** That blobs were tried in vain several times, with the cause and its remedy; empty when there are none. */
    Optional<String> trouble() {
        List<MissingBlob> lacking =
                missing.values().stream().filter(MissingBlob::isUnobtainable).toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        String cause = lacking.stream()
                .flatMap(wanted -> wanted.ownFailure.stream())
                .findAny()
                .map(failure -> "this node cannot use their files: " + lacking.size()
                        + ". Look at its disk, free inodes and permissions (" + failure + ")")
                .orElse(
                        "no node in reach has sound files of them: " + lacking.size()
                                + ". Start the nodes that are down, or run 'agora restore' with a backup; 'agora cluster verify' names them");
        return Optional.of("large messages that cannot be read, because " + cause);
    }

    /** Whether a blob is known to be missing or damaged. */
    boolean isWanted(BlobId blob) {
        return missing.containsKey(blob);
    }

    /** Takes up a blob that is not here, unless {@code most} others are being fetched; returns whether it did. */
    boolean offer(LargeBlob blob, int most) {
        if (missing.size() - damaged.size() >= most) {
            return missing.containsKey(blob.blob());
        }
        want(blob);
        return true;
    }

    /** Ends the tries for the absent blobs that have not come several times. Before that, {@code lackedBy} hears for each which nodes lack it too. */
    void dropUnobtainable(Consumer<Set<NodeId>> lackedBy) {
        for (MissingBlob wanted : List.copyOf(missing.values())) {
            if (wanted.isUnobtainable() && !wanted.isAwaited() && !damaged.contains(wanted.blob.blob())) {
                lackedBy.accept(Set.copyOf(wanted.lackedBy));
                missing.remove(wanted.blob.blob(), wanted);
                wanted.arrived.complete(false);
            }
        }
    }

    /** Notes a blob that is not here, and begins to fetch it after a pause. */
    private MissingBlob want(LargeBlob blob) {
        MissingBlob added = newlyMissing(blob);
        MissingBlob present = missing.putIfAbsent(blob.blob(), added);
        if (present != null) {
            return present;
        }
        later(added, MissingBlob.FIRST_PAUSE_MILLIS);
        return added;
    }

    /** Waits for a blob that is missing, and has it fetched at once; whether it is here. The limit counts silence, and ten times it is the end. */
    boolean await(LargeBlob blob, Duration limit) {
        MissingBlob wanted = want(blob);
        wanted.readers.incrementAndGet();
        try {
            // What all were asked for in vain gets one try: an index or an export would wait for each such blob.
            CompletableFuture<Void> tried = new CompletableFuture<>();
            boolean isLast = wanted.isUnobtainable();
            var _ = attempt(wanted, () -> tried.complete(null));
            awaitWhileItComes(wanted, isLast ? CompletableFuture.anyOf(tried, wanted.arrived) : wanted.arrived, limit);
        } finally {
            wanted.readers.decrementAndGet();
        }
        return files.has(blob.blob(), blob.octets());
    }

    private void awaitWhileItComes(MissingBlob wanted, CompletableFuture<?> end, Duration limit) {
        for (int round = 0; round < MOST_WAITS; round++) {
            long before = progress(wanted);
            if (Deadline.endsWithin(limit, end) || progress(wanted) == before) {
                return;
            }
        }
    }

    /** A fetch that waits for its turn gets nearer with each chunk of the others. */
    private long progress(MissingBlob wanted) {
        return wanted.copied.get() + (wanted.isQueued ? copiedOfAll.get() : 0);
    }

    private void later(MissingBlob wanted, int millis) {
        wanted.plan(() -> lane.after(Duration.ofMillis(millis), () -> becomesDue(wanted)));
    }

    private void becomesDue(MissingBlob wanted) {
        if (wanted.isAwaited()) {
            var _ = attempt(wanted, () -> {});
        } else {
            due.add(wanted);
            attemptDue();
        }
    }

    private void attemptDue() {
        if (files.isShortOfSpace()) {
            if (nextLook != null) {
                nextLook.cancel();
            }
            nextLook = lane.after(Duration.ofMillis(MissingBlob.FIRST_PAUSE_MILLIS), this::attemptDue);
            return;
        }
        while (unasked < MOST_UNASKED && !due.isEmpty()) {
            if (attempt(due.removeFirst(), () -> lane.execute(this::unaskedEnded))) {
                unasked++;
            }
        }
    }

    private void unaskedEnded() {
        unasked--;
        attemptDue();
    }

    /** Begins a try, and runs {@code after} behind it; false when one runs already. */
    private boolean attempt(MissingBlob wanted, Runnable after) {
        if (!wanted.begin()) {
            return false;
        }
        try {
            threads.execute(() -> {
                boolean isOver = false;
                boolean isComing = false;
                try {
                    isOver = isOver(wanted);
                    isComing = !isOver && isComing(wanted);
                    isOver = isOver || (!isComing && fetch(wanted));
                } catch (UncheckedIOException unreadable) {
                    failedHere(wanted, unreadable);
                } finally {
                    wanted.end();
                    ended(wanted, isOver, isComing);
                    after.run();
                }
            });
        } catch (RejectedExecutionException closed) {
            log.debug("blob {} is not fetched, the node stops", wanted.blob.blob());
        }
        return true;
    }

    /** Whether another node sends the blob at the moment: more of it has come since the last try. */
    private boolean isComing(MissingBlob wanted) {
        try {
            long octets = files.incomingOctets(wanted.blob.blob());
            return wanted.noteComing(octets);
        } catch (IOException failed) {
            log.debug("blob {}: the directory of unfinished ones cannot be read", wanted.blob.blob(), failed);
            return false;
        }
    }

    private void ended(MissingBlob wanted, boolean isOver, boolean isComing) {
        if (isOver) {
            missing.remove(wanted.blob.blob(), wanted);
            damaged.remove(wanted.blob.blob());
            wanted.arrived.complete(true);
            files.dropIncoming(wanted.blob.blob());
        } else if (isComing) {
            later(wanted, MissingBlob.FIRST_PAUSE_MILLIS);
        } else {
            if (wanted.isFirstFailure() && wanted.ownFailure.isEmpty() && misses.next() > 0) {
                log.warn(
                        "blob {} is missing or damaged here and on every node that answers; tried again until one has it",
                        wanted.blob.blob());
            }
            int pause = wanted.nextPause();
            later(wanted, pause / 2 + sources.random().below(pause / 2 + 1));
        }
    }

    /** Whether the blob has come by itself or nobody names it any more. */
    private boolean isOver(MissingBlob wanted) {
        BlobId blob = wanted.blob.blob();
        return (files.has(blob, wanted.blob.octets()) && !files.isDamaged(blob))
                || replica.served().read(reads -> reads.largeBlob(blob)).isEmpty();
    }

    private boolean fetch(MissingBlob wanted) {
        return wanted.isAwaited() ? fetchForReader(wanted) : fetchFromAny(wanted, wanted::isAwaited);
    }

    private boolean fetchForReader(MissingBlob wanted) {
        wanted.isQueued = true;
        try {
            fetches.acquire();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
        wanted.isQueued = false;
        try {
            return fetchFromAny(wanted, () -> true);
        } finally {
            fetches.release();
        }
    }

    private boolean fetchFromAny(MissingBlob wanted, BooleanSupplier isAwaited) {
        if (wanted.isAwaited() || !wanted.isUnobtainable()) { // Retries for a lost blob would hold its slot for ever.
            files.expect(wanted.blob.blob());
        }
        try {
            for (NodeId holder : holders()) {
                if (download(wanted, holder, chunk -> calls.readInTurn(holder, chunk, isAwaited))) {
                    long count = arrivals.next();
                    if (count > 0) {
                        log.info("{} large blobs fetched, the last from node {}", count, holder);
                    }
                    return true;
                }
            }
            wanted.ownFailure = Optional.empty();
        } catch (IOException | RuntimeException failed) {
            failedHere(wanted, failed);
        }
        return false;
    }

    private void failedHere(MissingBlob wanted, Exception failed) {
        wanted.ownFailure = Optional.of(failed.toString());
        if (ownFailures.next() > 0) {
            log.warn("blob {} could not be fetched: {}; tried again", wanted.blob.blob(), failed.toString());
        }
    }

    /** Puts another node's file in the place of a damaged one; false when none has a sound one. Then it counts as missing, but stays: most of a message is better than none. Blocks. */
    boolean mend(LargeBlob blob) {
        if (!files.isDamaged(blob.blob())) {
            return true;
        }
        if (Thread.currentThread().isInterrupted() || asked.getIfPresent(blob.blob()) != null) {
            return false;
        }
        log.warn("blob {} is damaged here; another node is asked for it. Look at this node's disk", blob.blob());
        boolean isMended = fetchOnce(blob);
        if (!isMended && !Thread.currentThread().isInterrupted()) {
            asked.put(blob.blob(), true);
            log.error("no node gave a sound copy; if none comes, put {} back from a backup", files.path(blob.blob()));
            damaged.add(blob.blob());
            want(blob);
        }
        return isMended;
    }

    /** Has {@link #mend} read the file and ask the other nodes again, and ends the pause of its retries. */
    void forget(BlobId blob) {
        files.forgetVerdict(blob);
        asked.invalidate(blob);
        Optional.ofNullable(missing.get(blob)).ifPresent(wanted -> later(wanted, MissingBlob.FIRST_PAUSE_MILLIS));
    }

    /** Fetches a blob from one node, whether this replica names it or not. Blocks; returns whether it is here now. */
    boolean fetchFrom(NodeId holder, LargeBlob blob) throws IOException {
        return download(newlyMissing(blob), holder, chunk -> calls.read(holder, chunk));
    }

    /** The same from any replica. */
    boolean fetchOnce(LargeBlob blob) {
        return fetchForReader(newlyMissing(blob));
    }

    private List<NodeId> holders() {
        List<NodeId> holders = new ArrayList<>(replica.log().status().replicas());
        holders.remove(replica.self());
        // Not all ask the same one first.
        Collections.rotate(holders, holders.isEmpty() ? 0 : sources.random().below(holders.size()));
        List<NodeId> sorted = new ArrayList<>(calls.nearestFirst(holders));
        replica.frontEnd()
                .flatMap(front -> front.nearest().get())
                .filter(sorted::remove)
                .ifPresent(sorted::addFirst);
        return sorted;
    }

    private boolean download(MissingBlob missing, NodeId holder, Chunks chunks) throws IOException {
        LargeBlob wanted = missing.blob;
        Path file = files.newTemporary();
        try {
            if (!copy(missing, holder, chunks, file)) {
                return false;
            }
            if (!BlobFiles.digest(file).equals(wanted.blob())) {
                log.warn("blob {} of node {} is damaged; another node is asked", wanted.blob(), holder);
                missing.lackedBy.add(holder);
                missing.cameDamaged = true;
                return false;
            }
            files.placeUnpinned(file, wanted.blob());
            return true;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private boolean copy(MissingBlob missing, NodeId holder, Chunks chunks, Path file) throws IOException {
        LargeBlob wanted = missing.blob;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long offset = 0;
            long heard = sources.ticker().nanos();
            while (offset < wanted.octets()) {
                Optional<ByteBuffer> answer = chunks.read(new BlobCodec.Wanted(wanted.blob(), wanted.octets(), offset));
                if (answer.isEmpty()) {
                    if (sources.ticker().nanos() - heard > settings.silence().toNanos() || offset == 0) {
                        return false;
                    }
                    // A call to a node that was killed fails at once.
                    LockSupport.parkNanos(BlobUpload.PAUSE.toNanos());
                    continue;
                }
                ByteBuffer data = answer.get();
                if (!data.hasRemaining()) {
                    missing.lackedBy.add(holder);
                    return false;
                }
                heard = sources.ticker().nanos();
                while (data.hasRemaining()) {
                    offset += channel.write(data, offset);
                }
                missing.copied.addAndGet(1);
                copiedOfAll.addAndGet(1);
            }
            return true;
        }
    }

    /** One of the ways of {@link ChunkCalls} to ask one node. */
    private interface Chunks {
        Optional<ByteBuffer> read(BlobCodec.Wanted chunk);
    }
}
