package dev.agora.coordinator.p2p;

import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.support.LinkedCoordinator.Bounds;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The coordinator's settings in their own types.
 *
 * @param extraConfig JSON5 of the operator, empty for none; checked against {@link ZenohConfig}'s allow list
 * @param lease how long a silent peer keeps its transport
 * @param blockTimeout how long a publish waits for one stuck peer before its transport is closed
 * @param slowPublish three payloads in a row that take longer to publish make the coordinator Degraded for a while
 * @param bounds payloads that wait to be sent, and for a handler
 */
record ZenohSettings(String extraConfig, Duration lease, Duration blockTimeout, Duration slowPublish, Bounds bounds) {
    private static final List<PropertySpec> OWN = List.of(
            PropertySpec.text(
                    "config",
                    "Further Zenoh configuration as JSON5; only tuning is taken: "
                            + String.join(", ", ZenohConfig.ALLOWED)),
            PropertySpec.duration(
                    "lease",
                    5_000,
                    500,
                    60_000,
                    "How long a silent peer keeps its connection; too low drops peers that pause and wakes an idle node more often, too high hides dead ones"),
            PropertySpec.duration(
                    "blockTimeout",
                    500,
                    10,
                    10_000,
                    "How long publishing waits for one stuck peer before that peer is dropped; all peers wait meanwhile"),
            PropertySpec.duration(
                    "slowPublish",
                    20,
                    1,
                    10_000,
                    "When three payloads in a row take longer to publish, the coordinator is Degraded for 5 s"));

    static final List<PropertySpec> TABLE =
            Stream.concat(OWN.stream(), Bounds.PROPERTIES.stream()).toList();

    static ZenohSettings of(CoordinatorSettings settings) {
        String extra = settings.text("config").orElse("");
        ZenohConfig.checkExtra(extra);
        return new ZenohSettings(
                extra,
                settings.duration("lease"),
                settings.duration("blockTimeout"),
                settings.duration("slowPublish"),
                Bounds.of(settings));
    }
}
