package dev.agora.core.store.blob;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.blob.BlobCodec.Chunk;
import dev.agora.core.store.blob.BlobCodec.WriteState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a blob to this node and to a majority of the voters, in parallel and with one chunk under way to each. A node
 * that is silent for too long is given up; how long the whole takes does not matter. At most {@value #MOST_UPLOADS} run
 * at a time, the next waits. Safe for all threads.
 */
final class BlobUpload {
    static final int MOST_UPLOADS = 4;

    /** Voters that are still sent a blob that a majority has already; others fetch it. */
    private static final int MOST_LATE = 4;

    static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_CHECK = Duration.ofMinutes(5);
    private static final Logger log = LoggerFactory.getLogger(BlobUpload.class);

    private final NodeId self;
    private final BlobFiles files;
    private final ReplicatedLog replicated;
    private final NodeRpc rpc;
    private final Ticker ticker;
    private final BlobSettings settings;
    private final ExecutorService threads;
    private final Semaphore uploads = new Semaphore(MOST_UPLOADS, true);
    private final Semaphore late = new Semaphore(MOST_LATE);

    BlobUpload(BlobFiles files, Blobs.Replica replica, Ticker ticker, BlobSettings settings, ExecutorService threads) {
        this.self = replica.self();
        this.files = files;
        this.replicated = replica.log();
        this.rpc = replica.rpc();
        this.ticker = ticker;
        this.settings = settings;
        this.threads = threads;
    }

    /** Takes over a whole file in {@code tmp}; returns whether a majority of the voters has it on disk. */
    boolean store(Path file, BlobId blob, long octets) throws IOException, InterruptedException {
        List<List<NodeId>> done = new ArrayList<>();
        while (true) {
            // The voters may change meanwhile, and a change that has begun may still be taken back.
            LogStatus now = replicated.status();
            List<NodeId> voters =
                    done.contains(now.voters()) && !now.formerVoters().isEmpty() ? now.formerVoters() : now.voters();
            if (done.contains(voters)) {
                return true;
            }
            if (!storeOn(voters, done.isEmpty() ? file : files.path(blob), blob, octets)) {
                return false;
            }
            done.add(voters);
        }
    }

    private boolean storeOn(List<NodeId> voters, Path file, BlobId blob, long octets)
            throws IOException, InterruptedException {
        if (voters.isEmpty()) {
            return false;
        }
        uploads.acquire();
        try {
            List<NodeId> others =
                    voters.stream().filter(voter -> !voter.equals(self)).toList();
            Source source = Source.open(file, blob, octets, others.size() + 1);
            Ballot ballot = new Ballot(voters.size(), voters.size() / 2 + 1);
            others.forEach(voter -> ask(voter, source, ballot));
            try {
                keep(file, blob, octets);
            } finally {
                source.leave();
            }
            if (others.size() < voters.size()) {
                ballot.answered(true);
            }
            return ballot.await();
        } finally {
            uploads.release();
        }
    }

    private void keep(Path file, BlobId blob, long octets) throws IOException {
        if (!files.pin(blob, octets)) {
            if (file.equals(files.path(blob))) {
                throw new IOException(file + " was stored, and cannot be found now: look at the disk");
            }
            files.place(file, blob);
        }
    }

    private void ask(NodeId voter, Source source, Ballot ballot) {
        try {
            threads.execute(() -> {
                boolean hasIt = false;
                try {
                    hasIt = send(voter, source, ballot);
                } catch (UncheckedIOException unreadable) {
                    log.warn("a blob could not be sent to node {}: {}", voter, unreadable.toString());
                } finally {
                    ballot.answered(hasIt);
                    source.leave();
                }
            });
        } catch (RejectedExecutionException closed) {
            ballot.answered(false);
            source.leave();
        }
    }

    private boolean send(NodeId voter, Source source, Ballot ballot) {
        boolean isLate = false;
        @Nullable Call call = null;
        try {
            long offset = 0;
            int restarts = 0;
            long heard = ticker.nanos();
            long came = heard;
            while (!Thread.currentThread().isInterrupted()) {
                if (!isLate && ballot.isWon()) {
                    isLate = late.tryAcquire();
                    if (!isLate) {
                        return false;
                    }
                }
                if (call == null || call.answer.isCompletedExceptionally()) {
                    call = begin(voter, source.chunk(offset));
                }
                @Nullable WriteState state = await(voter, call);
                if (state == null) {
                    if (isHopeless(call, isLate, heard)) {
                        return false;
                    }
                    LockSupport.parkNanos(PAUSE.toNanos());
                    continue;
                }
                heard = ticker.nanos();
                switch (state) {
                    case MORE -> {
                        offset += call.chunk.data().remaining();
                        came = heard;
                    }
                    case CHECKING -> {
                        offset = source.octets();
                        if (checksTooLong(voter, heard - came)) {
                            return false;
                        }
                    }
                    case STORED -> {
                        return true;
                    }
                    case DAMAGED -> {
                        offset = 0;
                        if (++restarts > 1) {
                            return false;
                        }
                    }
                }
                call = null;
            }
            return false;
        } finally {
            if (call != null) {
                call.answer.cancel(false);
            }
            if (isLate) {
                late.release();
            }
        }
    }

    /** A late voter that is dead or full fetches the blob afterwards, and leaves its place to a slow one. */
    private boolean isHopeless(Call call, boolean isLate, long heardNanos) {
        return (isLate && call.answer.isCompletedExceptionally())
                || ticker.nanos() - heardNanos > settings.silence().toNanos();
    }

    private static boolean checksTooLong(NodeId voter, long nanos) {
        boolean isTooLong = nanos > LONGEST_CHECK.toNanos();
        if (isTooLong) {
            log.warn("node {} has not checked a blob within {}: look at its disk", voter, LONGEST_CHECK);
        }
        return isTooLong;
    }

    /** A chunk has all the time for which a node may be silent: on a narrow link a second copy would only wait behind the first. */
    private Call begin(NodeId voter, Chunk chunk) {
        return new Call(
                chunk,
                rpc.call(voter, BlobServer.WRITE, BlobCodec.write(chunk), settings.silence())
                        .toCompletableFuture());
    }

    /** The answer; null when the call failed, or is still under way after the time of a usual one. */
    private @Nullable WriteState await(NodeId voter, Call call) {
        try {
            return BlobCodec.writeReply(call.answer.get(settings.callTimeout().toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException failed) {
            log.debug(
                    "blob {}: no answer of node {} to the chunk at {}",
                    call.chunk.blob(),
                    voter,
                    call.chunk.offset(),
                    failed);
            return null;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** A chunk on its way. */
    private record Call(Chunk chunk, CompletableFuture<byte[]> answer) {}
}
