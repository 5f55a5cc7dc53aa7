package dev.agora.coordinator.redis;

import dev.agora.spi.PropertySpec;
import dev.agora.spi.support.ClientTls;
import dev.agora.spi.support.LinkedCoordinator.Bounds;
import java.util.List;
import java.util.stream.Stream;

/** The tables of properties of the three types. */
final class RedisProperties {
    /** What all types share. */
    private static final List<PropertySpec> COMMON = List.of(
            PropertySpec.text(
                    "authUsername",
                    "User of Redis' access control list; none means the user 'default'. Needs authSecret"),
            PropertySpec.text("authSecret", "Password for Redis").asSecret(),
            PropertySpec.choice(
                    "protocolVersion",
                    List.of("resp3", "resp2"),
                    "Version of Redis' protocol; the older one for old servers"),
            PropertySpec.duration(
                    "timeout",
                    10_000,
                    100,
                    600_000,
                    "How long connecting and each answer may take; too low replaces connections in a burst"),
            PropertySpec.number(
                    "poolMaxConnections",
                    10,
                    2,
                    1_024,
                    "connections",
                    "Connections this node may hold or be opening; it uses 2, with sentinels 3, as more would break the order"),
            PropertySpec.duration(
                    "poolTimeoutCreate",
                    30_000,
                    100,
                    600_000,
                    "How long opening one connection may take; the lesser of this and timeout counts"),
            PropertySpec.duration(
                    "poolTimeoutWait",
                    30_000,
                    100,
                    600_000,
                    "How long the start waits for the first connections before it goes on without them"),
            PropertySpec.duration(
                    "poolTimeoutRecycle",
                    30_000,
                    100,
                    600_000,
                    "How long a connection may be silent; the least of this, timeout and three ping intervals counts"),
            PropertySpec.duration(
                    "pingInterval",
                    2_000,
                    100,
                    60_000,
                    "How often both connections are tried; too low loads the server, too high finds dead ones late"));

    static final List<PropertySpec> REDIS = table(ofRedis(PropertySpec.address(
            "url",
            "redis://127.0.0.1",
            "Server as redis://user:password@host:port, rediss:// with TLS; secret, as it may hold a password")));

    static final List<PropertySpec> SENTINEL = table(
            ofRedis(PropertySpec.addresses(
                    "urls", "redis://127.0.0.1:26379", "Sentinels as redis://host:port, rediss:// with TLS")),
            PropertySpec.text("serviceName", "Name under which the sentinels know the primary")
                    .withDefault("mymaster"),
            PropertySpec.text("sentinelUsername", "User for the sentinels themselves; needs sentinelSecret"),
            PropertySpec.text("sentinelSecret", "Password for the sentinels themselves")
                    .asSecret());

    static final List<PropertySpec> CLUSTER = table(
            ofRedis(PropertySpec.addresses(
                    "urls", "redis://127.0.0.1:6379", "Nodes to begin with, as redis://host:port, rediss:// with TLS")),
            PropertySpec.number(
                    "retries", 3, 0, 64, "nodes", "Further nodes that are tried at once before the back-off begins"),
            PropertySpec.flag("readFromReplicas", false, "Whether the connections may lead to a replica"));

    private RedisProperties() {}

    private static PropertySpec ofRedis(PropertySpec servers) {
        return servers.withChoices(List.of("redis", "rediss")).asSecret();
    }

    private static List<PropertySpec> table(PropertySpec... own) {
        return Stream.of(List.of(own), COMMON, Bounds.PROPERTIES, ClientTls.PROPERTIES)
                .flatMap(List::stream)
                .toList();
    }
}
