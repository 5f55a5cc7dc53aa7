package dev.agora.core.search;

import dev.agora.core.runtime.Repeats;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.TieredMergePolicy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lucene's usual merge policy, as far as the disk has room. For an erasure it rewrites one segment after another. Lucene would ask for all at once and hold up the writing thread until few
 * are left, which takes hours in a large index. Lucene calls it under the lock of its writer, and again after each merge.
 */
final class ErasingMerges extends FilterMergePolicy {
    private static final Logger log = LoggerFactory.getLogger(ErasingMerges.class);

    /** A merge takes at most half of the free room. Lucene writes its result twice, the second time into one file. */
    private static final int FREE_BYTES_PER_BYTE = 4;

    /**
     * Segments below this number are due if they hold removed messages; 0 when no erasure is under way. A merge that ran at the beginning copies removed messages, and
     * has the number of its result already. Published to the lane.
     */
    private volatile long dueBelow;

    private final LongSupplier freeBytes;
    private final Repeats shortages = new Repeats(Duration.ofDays(1));

    /** The log and the store need {@code freeBytes} too. */
    ErasingMerges(LongSupplier freeBytes) {
        super(new TieredMergePolicy());
        this.freeBytes = freeBytes;
    }

    @Override
    public @Nullable MergeSpecification findForcedDeletesMerges(SegmentInfos segments, MergeContext context)
            throws IOException {
        dueBelow = segments.counter;
        return next(segments, context);
    }

    @Override
    public @Nullable MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
            throws IOException {
        MergeSpecification usual = super.findMerges(trigger, segments, context);
        if (usual != null) {
            keepThoseThatFit(usual, context);
        }
        return usual != null && !usual.merges.isEmpty() ? usual : next(segments, context);
    }

    private void keepThoseThatFit(MergeSpecification wanted, MergeContext context) throws IOException {
        long room = freeBytes.getAsLong() / FREE_BYTES_PER_BYTE - size(context.getMergingSegments(), context);
        for (Iterator<OneMerge> merges = wanted.merges.iterator(); merges.hasNext(); ) {
            long bytes = size(merges.next().segments, context);
            if (bytes > room) {
                merges.remove();
            } else {
                room -= bytes;
            }
        }
    }

    private long size(Collection<SegmentCommitInfo> segments, MergeContext context) throws IOException {
        long bytes = 0;
        for (SegmentCommitInfo segment : segments) {
            bytes += size(segment, context);
        }
        return bytes;
    }

    boolean isErasing() {
        return dueBelow > 0;
    }

    private static long number(SegmentCommitInfo segment) {
        return Long.parseLong(segment.info.name.substring(1), Character.MAX_RADIX);
    }

    private @Nullable MergeSpecification next(SegmentInfos segments, MergeContext context) throws IOException {
        List<SegmentCommitInfo> left = segments.asList().stream()
                .filter(segment -> number(segment) < dueBelow && context.numDeletedDocs(segment) > 0)
                .toList();
        if (left.isEmpty()) {
            dueBelow = 0;
        }
        if (left.isEmpty() || left.stream().anyMatch(context.getMergingSegments()::contains)) {
            return null;
        }
        long free = freeBytes.getAsLong();
        for (SegmentCommitInfo segment : left) {
            if (size(segment, context) <= free / FREE_BYTES_PER_BYTE) {
                MergeSpecification one = new MergeSpecification();
                one.add(new OneMerge(List.of(segment)));
                return one;
            }
        }
        if (shortages.next() > 0) {
            log.warn(
                    "words of deleted mail stay in the search index until {} MiB are free: make room",
                    1 + ((FREE_BYTES_PER_BYTE * size(left.getFirst(), context)) >> 20));
        }
        return null;
    }
}
