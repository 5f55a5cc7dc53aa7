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

    /** What comes next on these is not kept any more: the oldest that is comes instead. */
    void forget(Iterable<TopicPartition> partitions) {
        partitions.forEach(next::remove);
    }
}
