package dev.agora.coordinator.nats;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.support.LinkedCoordinator;
import io.nats.client.Nats;
import java.util.List;

/** Entry point of the NATS coordinator, type {@code Nats}. */
public final class NatsProvider implements CoordinatorProvider {
    @Override
    public String type() {
        return "Nats";
    }

    @Override
    public SpiVersion spiVersion() {
        return new SpiVersion(1, 3);
    }

    @Override
    public List<PropertySpec> properties() {
        return NatsProperties.TABLE;
    }

    @Override
    public Coordinator create(CoordinatorContext context) {
        return create(context, Nats::connect);
    }

    static Coordinator create(CoordinatorContext context, NatsDialler.Connecting connecting) {
        NatsSettings settings = NatsSettings.of(context.settings());
        return new LinkedCoordinator(
                context,
                "NATS at " + settings.addresses(),
                CoordinatorCapabilities.atMostOnce().inOrder().withEcho(!settings.noEcho()),
                settings.bounds(),
                new NatsDialler(context, settings, connecting));
    }
}
