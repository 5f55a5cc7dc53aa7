package dev.agora.coordinator.redis;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import dev.agora.spi.support.LinkedCoordinator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The common base of the three Redis providers, which differ only in their settings. Immutable. */
abstract sealed class AnyRedisProvider implements CoordinatorProvider
        permits RedisProvider, RedisSentinelProvider, RedisClusterProvider {
    private final String type;
    private final List<PropertySpec> properties;
    private final Function<CoordinatorSettings, RedisSettings> reader;

    AnyRedisProvider(String type, List<PropertySpec> properties, Function<CoordinatorSettings, RedisSettings> reader) {
        this.type = type;
        this.properties = properties;
        this.reader = reader;
    }

    @Override
    public final String type() {
        return type;
    }

    @Override
    public final SpiVersion spiVersion() {
        return new SpiVersion(1, 3);
    }

    @Override
    public final List<PropertySpec> properties() {
        return properties;
    }

    @Override
    public final Coordinator create(CoordinatorContext context) {
        RedisSettings settings = reader.apply(context.settings());
        RedisConnector connector = new RedisConnector(settings);
        return new LinkedCoordinator(
                context,
                settings.servers().stream().map(RedisServer::shown).collect(Collectors.joining(", ", "Redis at ", "")),
                CoordinatorCapabilities.atMostOnce().inOrder().withEcho(true),
                settings.bounds(),
                new RedisDialler(
                        context.topic(), settings.times(), connector, ServerFinder.of(settings, connector, context)));
    }
}
