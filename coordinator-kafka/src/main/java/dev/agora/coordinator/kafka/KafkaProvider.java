package dev.agora.coordinator.kafka;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.support.LinkedCoordinator;
import java.util.List;

/** Entry point of the coordinator over Kafka, type {@code Kafka}. */
public final class KafkaProvider implements CoordinatorProvider {
    @Override
    public String type() {
        return "Kafka";
    }

    @Override
    public SpiVersion spiVersion() {
        return new SpiVersion(1, 4);
    }

    @Override
    public List<PropertySpec> properties() {
        return KafkaProperties.TABLE;
    }

    @Override
    public Coordinator create(CoordinatorContext context) {
        KafkaSettings settings = KafkaSettings.of(context.settings());
        return new LinkedCoordinator(
                context,
                "Kafka at " + settings.brokerNames(),
                CoordinatorCapabilities.atLeastOnce().inOrder(),
                settings.bounds(),
                new KafkaDialler(context, settings));
    }
}
