package dev.agora.coordinator.kafka;

import dev.agora.spi.Payload;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a payload in a Kafka record and unwraps it. The key is the node's, so one node's payloads keep their order;
 * what this process published is told by a random header, as two nodes that were given one node id by mistake must hear
 * each other to notice it. Immutable.
 */
final class Envelope {
    private static final String INSTANCE_HEADER = "agora-instance";
    private static final int INSTANCE_BYTES = 16;

    private final byte[] key;
    private final byte[] instance = new byte[INSTANCE_BYTES];
    private final List<Header> headers;

    Envelope(int nodeId) {
        this.key = Integer.toString(nodeId).getBytes(StandardCharsets.US_ASCII);
        new SecureRandom().nextBytes(instance);
        this.headers = List.of(new RecordHeader(INSTANCE_HEADER, instance));
    }

    ProducerRecord<byte[], byte[]> seal(String topic, Payload payload) {
        return new ProducerRecord<>(topic, null, key, payload.toByteArray(), headers);
    }

    boolean isOwn(ConsumerRecord<byte[], byte[]> read) {
        Header mark = read.headers().lastHeader(INSTANCE_HEADER);
        return mark != null && Arrays.equals(mark.value(), instance);
    }

    /** What a record carries. One without a value is none of Agora's, and empty to core, which refuses and counts it. */
    static Payload open(ConsumerRecord<byte[], byte[]> read) {
        byte @Nullable [] value = read.value();
        return value == null ? Payload.EMPTY : Payload.copyOf(value);
    }
}
