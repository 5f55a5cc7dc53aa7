package dev.agora.coordinator.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Where a new consumer begins. */
class BookmarkTest {
    @Test
    void readsNothingTwiceWhenTheBrokerHasLostTheEndOfItsLog() {
        TopicPartition partition = new TopicPartition("stwt.agora", 0);
        TopicState topic = new TopicState(
                new Uuid(1, 2), List.of(partition), true, Optional.empty(), Optional.empty(), Optional.empty());
        Bookmark bookmark = new Bookmark();
        try (MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none")) {
            consumer.updateBeginningOffsets(Map.of(partition, 0L));
            consumer.updateEndOffsets(Map.of(partition, 1000L));
            bookmark.place(consumer, topic);
            consumer.updateEndOffsets(Map.of(partition, 990L));

            bookmark.forget(List.of(partition));
            bookmark.place(consumer, topic);

            assertThat(consumer.position(partition)).isEqualTo(990);
        }
    }
}
