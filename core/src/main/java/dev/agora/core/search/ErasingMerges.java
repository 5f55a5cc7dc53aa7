package dev.agora.core.search;

import java.io.IOException;
import java.util.List;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.TieredMergePolicy;
import org.jspecify.annotations.Nullable;

/**
 * Lucene's usual merge policy, but for an erasure it rewrites one segment after another. Lucene would ask for all at once and hold up the writing thread until few
 * are left, which takes hours in a large index. Lucene calls it under the lock of its writer, and again after each merge.
 */
final class ErasingMerges extends FilterMergePolicy {
    /**
     * Segments below this number are due if they hold removed messages; 0 when no erasure is under way. A merge that ran at the beginning copies removed messages, and
     * has the number of its result already. Published to the lane.
     */
    private volatile long dueBelow;

    ErasingMerges() {
        super(new TieredMergePolicy());
    }

    @Override
    public @Nullable MergeSpecification findForcedDeletesMerges(SegmentInfos segments, MergeContext context) {
        dueBelow = segments.counter;
        return next(segments, context);
    }

    @Override
    public @Nullable MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
            throws IOException {
        MergeSpecification usual = super.findMerges(trigger, segments, context);
        return usual != null ? usual : next(segments, context);
    }

    boolean isErasing() {
        return dueBelow > 0;
    }

    private static long number(SegmentCommitInfo segment) {
        return Long.parseLong(segment.info.name.substring(1), Character.MAX_RADIX);
    }

    private @Nullable MergeSpecification next(SegmentInfos segments, MergeContext context) {
        List<SegmentCommitInfo> left = segments.asList().stream()
                .filter(segment -> number(segment) < dueBelow && context.numDeletedDocs(segment) > 0)
                .toList();
        if (left.isEmpty()) {
            dueBelow = 0;
        }
        if (left.isEmpty() || left.stream().anyMatch(context.getMergingSegments()::contains)) {
            return null;
        }
        MergeSpecification one = new MergeSpecification();
        one.add(new OneMerge(List.of(left.getFirst())));
        return one;
    }
}
