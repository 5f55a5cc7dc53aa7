package dev.agora.core.search;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
    /** The names of the segments that held removed messages when the last erasure began. */
    private final Set<String> due = new HashSet<>();

    ErasingMerges() {
        super(new TieredMergePolicy());
    }

    @Override
    public @Nullable MergeSpecification findForcedDeletesMerges(SegmentInfos segments, MergeContext context) {
        due.clear();
        for (SegmentCommitInfo segment : segments) {
            if (context.numDeletedDocs(segment) > 0) {
                due.add(segment.info.name);
            }
        }
        return next(segments, context);
    }

    @Override
    public @Nullable MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
            throws IOException {
        MergeSpecification usual = super.findMerges(trigger, segments, context);
        return usual != null ? usual : next(segments, context);
    }

    private @Nullable MergeSpecification next(SegmentInfos segments, MergeContext context) {
        List<SegmentCommitInfo> left = segments.asList().stream()
                .filter(segment -> due.contains(segment.info.name))
                .toList();
        if (left.isEmpty() || left.stream().anyMatch(context.getMergingSegments()::contains)) {
            return null;
        }
        MergeSpecification one = new MergeSpecification();
        one.add(new OneMerge(List.of(left.getFirst())));
        return one;
    }
}
