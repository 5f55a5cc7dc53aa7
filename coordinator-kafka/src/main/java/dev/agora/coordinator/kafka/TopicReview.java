package dev.agora.coordinator.kafka;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Compares the existing topic with the settings and with the largest payload. Pure.
 *
 * <p>More or fewer partitions and copies, and another retention, are differences only: each node reads every partition, order per
 * origin holds by the key, and what is not kept long enough is reported as a gap when it happens.
 */
record TopicReview(KafkaSettings settings) {
    /** The largest payload with what the bus seals around it, Kafka's own framing and the header. */
    static final int NEEDED_BYTES = Payload.MAX_BYTES + 16 * 1024;

    private static final Set<AclOperation> NEEDED_RIGHTS = EnumSet.of(AclOperation.READ, AclOperation.WRITE);
    private static final long FOR_EVER = -1;

    /** Reviews a description and the configuration, which is empty where this node may not read it. */
    TopicState of(TopicDescription found, Config config) {
        List<TopicPartition> partitions = found.partitions().stream()
                .map(partition -> new TopicPartition(found.name(), partition.partition()))
                .toList();
        boolean led = found.partitions().stream().allMatch(partition -> partition.leader() != null);
        return new TopicState(
                found.topicId(),
                partitions,
                led,
                unfit(found, config),
                limit(found, config, led),
                difference(found, config));
    }

    private Optional<CoordinatorException> unfit(TopicDescription found, Config config) {
        Set<AclOperation> given = found.authorizedOperations();
        if (given != null && !given.containsAll(NEEDED_RIGHTS)) {
            Set<AclOperation> missing = EnumSet.copyOf(NEEDED_RIGHTS);
            missing.removeAll(given);
            return Optional.of(CoordinatorException.config(
                    "NOT_ALLOWED",
                    "tried to use " + named(found) + ": " + settings.security().who() + " lacks the rights " + missing
                            + "; allow it to describe, create, read and write the topic"));
        }
        return value(config, "max.message.bytes")
                .map(Long::parseLong)
                .filter(limit -> limit < NEEDED_BYTES)
                .map(limit -> CoordinatorException.config(
                        "LIMIT_TOO_LOW",
                        named(found) + " takes at most " + limit + " bytes at once and " + NEEDED_BYTES
                                + " are needed; set the topic's max.message.bytes, or the brokers' message.max.bytes,"
                                + " to at least " + NEEDED_BYTES));
    }

    private Optional<String> limit(TopicDescription found, Config config, boolean led) {
        List<String> limits = new ArrayList<>();
        if (!led) {
            limits.add("has a partition without a leader: start the brokers that hold it");
        }
        value(config, "cleanup.policy")
                .filter(policy -> policy.contains("compact"))
                .ifPresent(policy -> limits.add("has cleanup.policy " + policy
                        + ", which drops payloads that nodes have not read yet: set it to delete"));
        value(config, "min.insync.replicas")
                .map(Integer::parseInt)
                .ifPresent(needed -> lacking(found, needed).ifPresent(limits::add));
        return limits.isEmpty() ? Optional.empty() : Optional.of(named(found) + " " + String.join("; and it ", limits));
    }

    /** Partitions that take no payload until brokers come back. The brokers ask for no more copies than there are. */
    private static Optional<String> lacking(TopicDescription found, int needed) {
        List<String> lacking = found.partitions().stream()
                .filter(each ->
                        each.isr().size() < Math.min(needed, each.replicas().size()))
                .map(each ->
                        "partition " + each.partition() + " has " + each.isr().size())
                .toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of("has too few copies in step to take payloads, " + String.join(", ", lacking) + " of the "
                        + needed + " that min.insync.replicas asks for: start the brokers that are missing");
    }

    private Optional<String> difference(TopicDescription found, Config config) {
        KafkaSettings.NewTopicSettings asked = settings.topic();
        List<String> has = new ArrayList<>();
        int partitions = found.partitions().size();
        if (partitions != asked.partitions()) {
            has.add("partitions " + partitions + " instead of " + asked.partitions());
        }
        int copies = found.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
        if (asked.replicationFactor() != 0 && copies != asked.replicationFactor()) {
            has.add("replicationFactor " + copies + " instead of " + asked.replicationFactor());
        }
        long wanted = asked.retention().toMillis();
        value(config, "retention.ms")
                .map(Long::parseLong)
                .filter(kept -> kept != wanted)
                .ifPresent(kept -> has.add("retention " + shown(kept) + " instead of " + shown(wanted)));
        return has.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        named(found) + " has " + String.join(" and ", has)
                                + "; it is used as it is, and nothing is lost by it: set the properties to what it has, or alter the topic");
    }

    private String named(TopicDescription found) {
        return "the topic " + found.name() + " at " + settings.brokerNames();
    }

    private static Optional<String> value(Config config, String key) {
        return Optional.ofNullable(config.get(key)).map(ConfigEntry::value);
    }

    private static String shown(long millis) {
        return millis == FOR_EVER ? "for ever" : Duration.ofMillis(millis).toSeconds() + " s";
    }
}
