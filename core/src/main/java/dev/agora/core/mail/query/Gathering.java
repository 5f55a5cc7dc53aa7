package dev.agora.core.mail.query;

import dev.agora.core.model.Position;
import dev.agora.core.runtime.Longs;
import dev.agora.core.runtime.Workspace;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Gathers the messages of a result in their order, until an {@link Extent} is reached. Confined to its query. */
final class Gathering {
    private final Extent extent;
    private final boolean collapsesThreads;
    private final Longs emails;
    private final Roaring64Bitmap threads = new Roaring64Bitmap();

    /** How many of the extent's messages have not come yet, and how many are still wanted behind them. */
    private int awaited;

    private int more;
    private long total;
    private long knownTotal = Long.MAX_VALUE;
    private boolean isCounting;

    Gathering(Extent extent, boolean collapsesThreads, Workspace workspace) {
        this.extent = extent;
        this.collapsesThreads = collapsesThreads;
        this.emails = new Longs(workspace);
        this.awaited = extent.through().size();
        this.more = extent.more();
        this.isCounting = extent.counts();
    }

    /** Takes the number of all from the store, which spares counting them. */
    void knowTotal(long count) {
        total = count;
        knownTotal = count;
        isCounting = false;
    }

    void add(long email, long thread) {
        if (collapsesThreads) {
            if (threads.contains(thread)) {
                return;
            }
            threads.addLong(thread);
        }
        total += isCounting ? 1 : 0;
        if (awaited > 0) {
            emails.add(email);
            awaited -= extent.through().contains(email) ? 1 : 0;
        } else if (more > 0) {
            emails.add(email);
            more--;
        }
    }

    /** How many further messages are needed at most. */
    int needed() {
        return awaited > 0 || isCounting ? Integer.MAX_VALUE : more;
    }

    /** The same at least, unless the result ends before. */
    int surelyNeeded() {
        return isCounting ? Integer.MAX_VALUE : more;
    }

    /** Whether the end of the result may not be needed. */
    boolean mayStopEarly() {
        return !isCounting && more < Integer.MAX_VALUE;
    }

    boolean wantsMore() {
        // Behind the last message of a list lie the deleted rows of all that have left it.
        return needed() > 0 && emails.size() < knownTotal;
    }

    Found found(Position state) {
        return new Found(state, emails, total);
    }
}
