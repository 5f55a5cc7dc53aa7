package dev.agora.coordinator.kafka;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.ServerAddress;
import dev.agora.spi.support.LinkedCoordinator.Bounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The coordinator's settings in their own types, free of contradictions.
 *
 * @param brokers brokers to ask first
 * @param clientPrefix prefix of client ids
 * @param security how to speak to the brokers
 * @param timeoutMessage how long a payload may take to be stored
 * @param timeoutSession how long a broker may be silent
 * @param topic how the topic is created when absent
 * @param bounds payloads on their way to the brokers, and that wait for a handler
 */
record KafkaSettings(
        List<ServerAddress> brokers,
        String clientPrefix,
        Security security,
        Duration timeoutMessage,
        Duration timeoutSession,
        NewTopicSettings topic,
        Bounds bounds) {
    private static final int DEFAULT_PORT = 9_092;
    private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9._-]{1,200}");

    /**
     * The settings with which an absent topic is created.
     *
     * @param partitions number of partitions
     * @param replicationFactor copies, 0 = the brokers' default
     * @param retention how long payloads are kept
     */
    record NewTopicSettings(int partitions, short replicationFactor, Duration retention) {}

    static KafkaSettings of(CoordinatorSettings given) {
        List<String> problems = new ArrayList<>();
        Security security = Security.of(given, problems);
        String prefix = given.text("groupId").orElse("");
        if (!PREFIX.matcher(prefix).matches()) {
            problems.add("property 'groupId' must be 1 to 200 letters, digits, '.', '_' or '-', was '" + prefix + "'");
        }
        if (!problems.isEmpty()) {
            throw CoordinatorException.config("INVALID_SETTINGS", String.join("; ", problems));
        }
        return new KafkaSettings(
                given.addresses("brokers", DEFAULT_PORT),
                prefix,
                security,
                given.duration("timeoutMessage"),
                given.duration("timeoutSession"),
                new NewTopicSettings(
                        given.count("partitions"),
                        (short) given.number("replicationFactor"),
                        given.duration("retention")),
                Bounds.of(given));
    }

    /** The brokers as an operator wrote them. */
    String brokerNames() {
        return String.join(", ", brokers.stream().map(ServerAddress::toString).toList());
    }
}
