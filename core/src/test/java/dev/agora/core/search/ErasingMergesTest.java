package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Test;

/** An erasure rewrites one segment at a time, and goes on by itself. */
final class ErasingMergesTest {
    @Test
    void rewritesOneSegmentAfterAnotherUntilNoneHasRemovedMessages() throws IOException {
        List<Integer> merging = new CopyOnWriteArrayList<>();
        IndexWriterConfig config = new IndexWriterConfig().setMergePolicy(new ErasingMerges(() -> Long.MAX_VALUE));
        try (IndexWriter writer = new IndexWriter(new ByteBuffersDirectory(), config) {
            @Override
            protected void merge(MergePolicy.OneMerge merge) throws IOException {
                synchronized (this) {
                    merging.add(getMergingSegments().size());
                }
                super.merge(merge);
            }
        }) {
            addThreeSegments(writer);
            writer.deleteDocuments(new Term("number", "0"));

            var _ = writer.forceMergeDeletes(false);

            await().atMost(Duration.ofSeconds(30)).until(() -> writer.getDocStats().maxDoc == 3 * 49);
            assertThat(merging).containsExactly(1, 1, 1);
        }
    }

    @Test
    void rewritesTheResultOfAMergeThatWasUnderWay() throws IOException {
        CompletableFuture<Void> copied = new CompletableFuture<>();
        CompletableFuture<Void> erasing = new CompletableFuture<>();
        IndexWriterConfig config = new IndexWriterConfig()
                .setMergePolicy(new ErasingMerges(() -> Long.MAX_VALUE))
                .setMergedSegmentWarmer(_ -> {
                    copied.complete(null);
                    erasing.join();
                });
        try (IndexWriter writer = new IndexWriter(new ByteBuffersDirectory(), config)) {
            addThreeSegments(writer);
            writer.deleteDocuments(new Term("number", "0"));
            var _ = writer.forceMergeDeletes(false);
            copied.join();

            writer.deleteDocuments(new Term("number", "1"));
            var _ = writer.forceMergeDeletes(false);
            erasing.complete(null);

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(writer.getDocStats().maxDoc).isEqualTo(3 * 48));
        }
    }

    @Test
    void waitsUntilASegmentFitsOnTheDisk() throws IOException {
        AtomicLong free = new AtomicLong(100);
        ErasingMerges merges = new ErasingMerges(free::get);
        IndexWriterConfig config =
                new IndexWriterConfig().setMergePolicy(merges).setMergeScheduler(new SerialMergeScheduler());
        try (IndexWriter writer = new IndexWriter(new ByteBuffersDirectory(), config)) {
            addThreeSegments(writer);
            writer.deleteDocuments(new Term("number", "0"));

            var _ = writer.forceMergeDeletes(false);
            assertThat(writer.getDocStats().maxDoc).isEqualTo(3 * 50);
            assertThat(merges.isErasing()).isTrue();

            free.set(1 << 20);
            writer.maybeMerge();
            assertThat(writer.getDocStats().maxDoc).isEqualTo(3 * 49);
        }
    }

    @Test
    void usualMergesWaitForRoomToo() throws IOException {
        AtomicLong free = new AtomicLong(100);
        IndexWriterConfig config = new IndexWriterConfig()
                .setMergePolicy(new ErasingMerges(free::get))
                .setMaxFullFlushMergeWaitMillis(0)
                .setMergeScheduler(new SerialMergeScheduler());
        try (IndexWriter writer = new IndexWriter(new ByteBuffersDirectory(), config)) {
            for (int times = 0; times < 10; times++) {
                addThreeSegments(writer);
            }
            assertThat(SegmentInfos.readLatestCommit(writer.getDirectory())).hasSize(30);

            free.set(1 << 20);
            writer.maybeMerge();
            writer.commit();
            assertThat(SegmentInfos.readLatestCommit(writer.getDirectory())).hasSizeLessThan(15);
        }
    }

    private static void addThreeSegments(IndexWriter writer) throws IOException {
        for (int segment = 0; segment < 3; segment++) {
            for (int number = 0; number < 50; number++) {
                writer.addDocument(List.of(new StringField("number", Integer.toString(number), Field.Store.NO)));
            }
            writer.commit();
        }
    }
}
