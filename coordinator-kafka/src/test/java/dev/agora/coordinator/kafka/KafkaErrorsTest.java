package dev.agora.coordinator.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.CoordinatorSettings;
import java.util.Map;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

/** What an operator is told of the client's errors. */
class KafkaErrorsTest {
    private final KafkaErrors errors = new KafkaErrors(
            KafkaSettings.of(CoordinatorSettings.of(new KafkaProvider().properties(), Map.of("brokers", "a:9092"))));

    @Test
    void namesTheAdvertisedListenersAfterATimeout() {
        assertThat(errors.of("to connect", new TimeoutException("Timed out waiting for a node assignment.")))
                .hasMessageContainingAll("a:9092", "advertised.listeners");
    }

    @Test
    void saysThatAnUnknownTopicWasDeleted() {
        assertThat(errors.of("to read", new UnknownTopicOrPartitionException()))
                .hasMessageContaining("the topic was deleted");
    }

    @Test
    void namesTheCompressionWhoseLibraryDoesNotLoad() {
        assertThat(errors.of("to read", new KafkaException(new NoClassDefFoundError("zstd"))))
                .hasMessageContainingAll("zstd", "compression.type");
    }

    @Test
    void namesTheClockWhenARecordsTimeIsRefused() {
        assertThat(errors.of("to publish", new InvalidTimestampException("out of range")))
                .hasMessageContaining("set its clock");
    }

    @Test
    void blamesNoCertificateForARefusedRecord() {
        assertThat(errors.of("to publish", new InvalidRecordException("a broker's policy")))
                .hasMessageContaining("a broker's policy")
                .hasMessageNotContaining("tlsCa");
    }

    @Test
    void tellsEveryTimeoutInTheSameWords() {
        assertThat(errors.of("to publish", new TimeoutException("Expiring 12 record(s): 5006 ms has passed")))
                .hasMessage(errors.of("to publish", new TimeoutException("Expiring 13 record(s): 5005 ms has passed"))
                        .getMessage());
    }
}
