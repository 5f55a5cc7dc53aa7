package dev.agora.core.raft.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;

/**
 * Lets a follower take entries no faster than it applies them. One that was away may be sent gigabytes, and takes no snapshot while it works them off
 * (ADR 106, ADR 107). To the leader the wait looks like a slow link. Called by gRPC's threads; safe for all.
 */
final class ApplyBacklog {
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final long mostBytes;
    private final long mostPauses;

    /** The appends that are not applied, by ascending index; guarded by this, as is their sum. */
    private final Deque<Append> waiting = new ArrayDeque<>();

    private long bytes;

    private record Append(long lastIndex, int bytes) {}

    ApplyBacklog(long mostBytes, Duration patience) {
        this.mostBytes = mostBytes;
        this.mostPauses = patience.dividedBy(PAUSE);
    }

    /**
     * Blocks until there is room for a request with entries. There is always room when all committed entries are applied: the others may need it to be committed.
     *
     * @throws IOException when its patience ends; the leader then sends the entries again
     */
    void admit(AppendEntriesRequestProto request, RaftServer.Division division) throws IOException {
        for (long pauses = 0; !tryAdd(request, division); pauses++) {
            if (pauses == mostPauses) {
                throw new IOException(
                        "this node takes no entries until it has applied those that it has; its store is slow");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private synchronized boolean tryAdd(AppendEntriesRequestProto request, RaftServer.Division division) {
        long applied = division.getInfo().getLastAppliedIndex();
        while (!waiting.isEmpty() && waiting.getFirst().lastIndex <= applied) {
            bytes -= waiting.removeFirst().bytes;
        }
        if (bytes > mostBytes) {
            // Not counted, so that there is room for some new mail while they are applied.
            return applied >= division.getRaftLog().getLastCommittedIndex();
        }
        // These are sent again, or replaced.
        while (!waiting.isEmpty()
                && waiting.getLast().lastIndex >= request.getEntries(0).getIndex()) {
            bytes -= waiting.removeLast().bytes;
        }
        waiting.add(new Append(request.getEntriesList().getLast().getIndex(), request.getSerializedSize()));
        bytes += request.getSerializedSize();
        return true;
    }
}
