package org.example.hub;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.ServerAddress;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.support.LinkedCoordinator;
import dev.agora.spi.support.LinkedCoordinator.Bounds;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Entry point that ServiceLoader finds: what the coordinator is called, which properties it has, and how it connects. */
public final class HubProvider implements CoordinatorProvider {
    @Override
    public String type() {
        return "Hub";
    }

    @Override
    public SpiVersion spiVersion() {
        return new SpiVersion(1, 3); // a literal: the version this jar was written against
    }

    @Override
    public List<PropertySpec> properties() {
        List<PropertySpec> own = List.of(
                PropertySpec.address("address", "127.0.0.1:4555", "Where the hub listens, host:port"),
                PropertySpec.duration(
                        "silence",
                        1_500,
                        200,
                        60_000,
                        "How long the hub may be silent before it counts as lost; too low drops hubs that pause"));
        return Stream.concat(own.stream(), Bounds.PROPERTIES.stream()).toList();
    }

    /** Makes the coordinator; it dials when it is started, and again whenever the link is lost. */
    @Override
    public Coordinator create(CoordinatorContext context) {
        CoordinatorSettings settings = context.settings();
        ServerAddress hub = settings.addresses("address", 4555).getFirst();
        Duration silence = settings.duration("silence");
        return new LinkedCoordinator(
                context,
                "hub at " + hub,
                CoordinatorCapabilities.atMostOnce().inOrder(),
                Bounds.of(settings),
                (arriving, underWay) -> new HubLink(hub, silence, context.topic(), arriving, underWay));
    }
}
