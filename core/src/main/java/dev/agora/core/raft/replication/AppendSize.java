package dev.agora.core.raft.replication;

import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Decides how many entries one append to a follower carries. It begins small and doubles while the follower confirms quickly, as TCP's window does: an append that
 * outlasts its leader's term is sent in vain. Confined to the thread that sends the log to that follower. See docs/adr/0065.
 */
final class AppendSize {
    static final int FIRST_BYTES = 256 * 1024;

    private final Bounds bounds;
    private long bytes;
    private boolean wasCut;
    private long sentNanos;
    private long sentIndex;

    /** What the appends to all followers keep to: the most bytes, and the time within which an answer is quick. */
    record Bounds(long mostBytes, Duration quick, Ticker ticker) {}

    AppendSize(Bounds bounds) {
        this.bounds = bounds;
    }

    /** The first ones of the waiting entries, at least one. To be called when the append before has ended; the follower has confirmed all up to {@code matchIndex}. */
    List<LogEntryProto> cut(List<LogEntryProto> waiting, long matchIndex) {
        long now = bounds.ticker.nanos();
        boolean mayGrow = wasCut && matchIndex >= sentIndex && now - sentNanos < bounds.quick.toNanos();
        bytes = Math.min(bounds.mostBytes, mayGrow ? 2 * bytes : Math.max(FIRST_BYTES, bytes / 2));
        sentNanos = now;
        int count = 1;
        long sum = waiting.getFirst().getSerializedSize();
        for (; count < waiting.size(); count++) {
            sum += waiting.get(count).getSerializedSize();
            if (sum > bytes) {
                break;
            }
        }
        sentIndex = waiting.get(count - 1).getIndex();
        wasCut = count < waiting.size();
        return waiting.subList(0, count);
    }
}
