package dev.agora.core.config;

import java.net.URI;
import java.util.Optional;

/**
 * Settings of {@code metrics.*}.
 *
 * @param enabled whether the port of administration shows them at all
 * @param readers who may read the metrics on the port of administration
 * @param otlpUrl where the metrics are posted; empty when they are not
 */
public record MetricsConfig(boolean enabled, Readers readers, Optional<URI> otlpUrl) {
    /** The clients that may read the metrics without a login. */
    public enum Readers {
        /** Clients on the loopback interface. */
        LOOPBACK,
        /** Whoever reaches the port. */
        EVERYONE,
        /** Nobody. */
        NOBODY
    }
}
