package dev.agora.coordinator.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The offsets at which this node resumes reading. The first consumer begins at the topic's end; each later one where
 * the last stopped, and what is new since then, a partition or a whole topic, at its beginning. Confined to the thread
 * that keeps the link.
 */
final class Bookmark {
    private static final OffsetAndMetadata GONE = new OffsetAndMetadata(Long.MAX_VALUE);
    private final Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
    private @Nullable Uuid topic;

    /** Whether a consumer was placed before, on a topic of the same name that has been deleted since. */
    boolean isOfOtherTopic(TopicState found) {
        return topic != null && !topic.equals(found.id());
    }

    /** Places a consumer, which is connected afterwards. */
    void place(Consumer<byte[], byte[]> consumer, TopicState found) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(found.partitions());
        if (topic == null) {
            ends.forEach((partition, end) -> next.put(partition, new OffsetAndMetadata(end)));
        } else if (isOfOtherTopic(found)) {
            next.clear();
        }
        ends.forEach((partition, end) -> next.replace(partition, GONE, new OffsetAndMetadata(end)));
        topic = found.id();
        consumer.assign(found.partitions());
        for (TopicPartition partition : found.partitions()) {
            OffsetAndMetadata here = next.get(partition);
            if (here == null) {
                consumer.seekToBeginning(List.of(partition));
            } else {
                consumer.seek(partition, here);
            }
        }
    }

    /** These were read. */
    void move(ConsumerRecords<byte[], byte[]> read) {
        next.putAll(read.nextOffsets());
    }

    /** These lost what came next, and are read from their ends. After a truncation, their beginnings are hours of repeats. */
    void forget(Iterable<TopicPartition> partitions) {
        partitions.forEach(partition -> next.put(partition, GONE));
    }
}
