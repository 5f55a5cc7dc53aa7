package dev.agora.coordinator.kafka;

import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at the topic at the brokers, and creates it when it is absent. Safe for all threads. */
final class TopicSetup {
    private static final Logger LOG = LoggerFactory.getLogger(TopicSetup.class);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Config UNKNOWN = new Config(List.of());

    private final KafkaSettings settings;
    private final String topic;
    private final TopicReview review;
    private final AtomicBoolean told = new AtomicBoolean();

    TopicSetup(KafkaSettings settings, CoordinatorContext context) {
        this.settings = settings;
        this.topic = context.topic();
        this.review = new TopicReview(settings);
    }

    /** Asks what the topic is like; fails with UnknownTopicOrPartitionException when it is absent. */
    CompletionStage<TopicState> look(Admin admin) {
        return ask(admin).exceptionallyCompose(_ -> ask(admin)); // Only a failure turns the client to another broker.
    }

    private CompletionStage<TopicState> ask(Admin admin) {
        int halfMillis = Math.toIntExact(settings.timeoutSession().toMillis() / 2);
        var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        return admin.describeTopics(List.of(topic), options.timeoutMs(halfMillis))
                .allTopicNames()
                .toCompletionStage()
                .thenCompose(found -> config(admin)
                        .thenApply(config -> review.of(found.values().iterator().next(), config)));
    }

    /** The topic, created when it is absent. Blocks for a few timeouts at most. */
    TopicState require(Admin admin) throws InterruptedException, ExecutionException {
        Optional<TopicState> found = lookNow(admin);
        if (found.isEmpty()) {
            create(admin);
        }
        long deadline = System.nanoTime() + settings.timeoutSession().toNanos();
        while (found.filter(TopicState::led).isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(PAUSE);
            found = lookNow(admin);
        }
        return found.orElseThrow(() -> CoordinatorException.passing(
                "TOPIC_NOT_THERE",
                "the topic " + topic + " was created at " + settings.brokerNames()
                        + " and is not known to every broker yet; it is tried again"));
    }

    private Optional<TopicState> lookNow(Admin admin) throws InterruptedException, ExecutionException {
        try {
            return Optional.of(look(admin)
                    .toCompletableFuture()
                    .orTimeout(2 * settings.timeoutSession().toMillis(), TimeUnit.MILLISECONDS)
                    .get());
        } catch (ExecutionException e) {
            if (KafkaErrors.unwrapped(e) instanceof UnknownTopicOrPartitionException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The topic's configuration; empty, and said once in the log, when this node may not read it. */
    private CompletionStage<Config> config(Admin admin) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var asked = admin.describeConfigs(List.of(resource)).all().toCompletionStage();
        return asked.thenApply(found -> found.getOrDefault(resource, UNKNOWN)).exceptionally(failure -> {
            Throwable cause = KafkaErrors.unwrapped(failure);
            if (!(cause instanceof AuthorizationException || cause instanceof UnsupportedVersionException)) {
                throw new CompletionException(cause);
            }
            if (told.compareAndSet(false, true)) {
                LOG.warn(
                        "{} lacks the right DESCRIBE_CONFIGS on topic {}, or the brokers lack that request: its retention,"
                                + " cleanup.policy, min.insync.replicas and max.message.bytes are not checked",
                        settings.security().who(),
                        topic);
            }
            return UNKNOWN;
        });
    }

    private void create(Admin admin) throws InterruptedException, ExecutionException {
        KafkaSettings.NewTopicSettings asked = settings.topic();
        Optional<Short> copies = Optional.of(asked.replicationFactor()).filter(given -> given != 0);
        String retention = Long.toString(asked.retention().toMillis());
        NewTopic created = new NewTopic(topic, Optional.of(asked.partitions()), copies)
                .configs(Map.ofEntries(
                        // The limit then counts unpacked bytes: a small record could fill the heaps of all nodes.
                        Map.entry("compression.type", "uncompressed"),
                        Map.entry("cleanup.policy", "delete"),
                        Map.entry("message.timestamp.type", "LogAppendTime"), // A node's clock may be wrong.
                        Map.entry("retention.ms", retention),
                        Map.entry("segment.ms", retention),
                        Map.entry("max.message.bytes", Integer.toString(4 * Payload.MAX_BYTES))));
        try {
            admin.createTopics(List.of(created)).all().get();
            LOG.info("topic {} created: partitions {}, retention {} ms", topic, asked.partitions(), retention);
        } catch (ExecutionException e) {
            Throwable cause = KafkaErrors.unwrapped(e);
            if (cause.getClass() == InvalidConfigurationException.class) { // Elsewhere it stands for an unreadable key.
                throw new ExecutionException(new PolicyViolationException(cause.getMessage(), cause));
            }
            if (!(cause instanceof TopicExistsException)) { // another node was first
                throw e;
            }
        }
    }
}
