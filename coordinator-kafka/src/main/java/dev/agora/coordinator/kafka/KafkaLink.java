package dev.agora.coordinator.kafka;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Reading;
import dev.agora.spi.support.Inboxes;
import dev.agora.spi.support.Link;
import dev.agora.spi.support.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kafka's clients with every partition of the topic assigned. While one broker of several is away they go on by themselves; the link ends when none is
 * connected or answers, and when the topic is another one than it was.
 */
final class KafkaLink implements Link {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaLink.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long LOOK_EVERY_NANOS = Duration.ofSeconds(2).toNanos();
    /** A node that publishes nothing does not learn that the cause of a refusal is gone, so a refusal counts only this long. */
    private static final long REFUSAL_NANOS = Duration.ofSeconds(6).toNanos();

    private static final double THROTTLED_MILLIS = 1_000;
    private static final Duration CLOSE_BOUND = Duration.ofMillis(500);

    /** Three clients, which connect and reconnect by themselves. The consumer belongs to the thread that keeps the link. */
    record Clients(Admin admin, KafkaConsumer<byte[], byte[]> consumer, KafkaProducer<byte[], byte[]> producer) {}

    private final Thread keeper = Thread.currentThread();
    private final Clients clients;
    private final Metric connections;
    private final Metric lag;
    private final Metric retries;
    private final List<Metric> throttles; // the longest delay by a quota within the last minute
    private final TopicSetup setup;
    private final Bookmark bookmark;
    private final Envelope envelope;
    private final Inboxes arriving;
    private final KafkaErrors errors;
    private volatile TopicState topic; // published to who asks for the remark
    private CompletableFuture<TopicState> asked;
    private long askedAt = System.nanoTime();
    private volatile @Nullable CoordinatorException refused; // the last payload; published by the producer's thread
    private volatile long refusedNanos; // likewise
    private volatile boolean isLeft; // to the thread that keeps it, by one that closes the coordinator
    private volatile @Nullable CoordinatorException broken; // the producer, for good

    KafkaLink(
            Clients clients,
            TopicSetup setup,
            TopicState topic,
            Bookmark bookmark,
            Envelope envelope,
            Inboxes arriving,
            KafkaErrors errors) {
        this.clients = clients;
        this.connections = metric(clients.consumer().metrics(), "consumer-metrics", "connection-count");
        this.lag = metric(clients.consumer().metrics(), "consumer-fetch-manager-metrics", "records-lag-max");
        this.retries = metric(clients.producer().metrics(), "producer-metrics", "record-retry-total");
        this.throttles = List.of(
                metric(clients.producer().metrics(), "producer-metrics", "produce-throttle-time-max"),
                metric(clients.consumer().metrics(), "consumer-fetch-manager-metrics", "fetch-throttle-time-max"));
        this.setup = setup;
        this.topic = topic;
        this.asked = CompletableFuture.completedFuture(topic);
        this.bookmark = bookmark;
        this.envelope = envelope;
        this.arriving = arriving;
        this.errors = errors;
    }

    @Override
    public void send(Window.Place sent) {
        try {
            var _ = clients.producer()
                    .send(envelope.seal(topic.name(), sent.payload()), (_, failure) -> answered(sent, failure));
        } catch (KafkaException | IllegalStateException ended) {
            throw errors.of("to publish", ended);
        }
    }

    private void answered(Window.Place sent, @Nullable Exception failure) {
        if (failure == null) {
            refused = null;
            sent.taken();
            return;
        }
        CoordinatorException refusal = errors.of("to publish", failure);
        refusedNanos = System.nanoTime();
        refused = refusal;
        if (!(failure instanceof RetriableException) && !(failure instanceof RecordTooLargeException)) {
            broken = refusal;
        }
        sent.refused(refusal);
    }

    @Override
    public String firstTrouble() {
        return topic.trouble().orElse("");
    }

    @Override
    public String tend() throws InterruptedException {
        try {
            read();
            look();
        } catch (InterruptException e) {
            throw KafkaErrors.interrupted(e);
        } catch (InvalidOffsetException e) {
            bookmark.forget(e.partitions());
            throw CoordinatorException.passing(
                    "OFFSET_GONE", "what came next on " + e.partitions() + " is not kept any more: reading the newest");
        } catch (KafkaException | CompletionException e) {
            // A damaged batch, at which each new link would fail again. Skipping would only hide a missing codec.
            if (e.getClass() == KafkaException.class && !(KafkaErrors.unwrapped(e) instanceof LinkageError)) {
                bookmark.forget(topic.partitions());
            }
            throw errors.of("to read", e);
        } finally {
            if (isLeft) {
                close();
            }
        }
        CoordinatorException failed = broken;
        if (failed != null) {
            throw failed;
        }
        if (value(connections) == 0) {
            throw errors.noConnection();
        }
        if (throttles.stream().anyMatch(throttle -> value(throttle) >= THROTTLED_MILLIS)) {
            return errors.throttled();
        }
        CoordinatorException refusal = refused;
        return refusal == null || System.nanoTime() - refusedNanos > REFUSAL_NANOS
                ? topic.trouble().orElse("")
                : refusal.getMessage();
    }

    @Override
    public String remark() {
        return topic.difference().orElse("");
    }

    @Override
    public List<Reading> readings() {
        return List.of(
                Reading.gauge("lag_records", value(lag)), Reading.counter("retried_records", (long) value(retries)));
    }

    private void read() {
        KafkaConsumer<byte[], byte[]> consumer = clients.consumer();
        if (arriving.isHalfFull()) {
            consumer.pause(consumer.assignment());
        } else {
            consumer.resume(consumer.paused());
        }
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        for (ConsumerRecord<byte[], byte[]> each : records) {
            if (!envelope.isOwn(each)) {
                arriving.offer(Envelope.open(each));
            }
        }
        bookmark.move(records);
    }

    /** Asks the brokers again and again what the topic is like, which also shows that they answer. */
    private void look() {
        if (!asked.isDone()) {
            return;
        }
        TopicState found = asked.join();
        if (!found.id().equals(topic.id())) {
            throw CoordinatorException.passing(
                    "TOPIC_REPLACED", "the topic was deleted and created again: reading it from its beginning");
        }
        if (!found.partitions().equals(topic.partitions())) {
            throw CoordinatorException.passing(
                    "TOPIC_EXTENDED",
                    "the topic has " + found.partitions().size() + " partitions, before "
                            + topic.partitions().size() + ": reading the new ones from their beginning");
        }
        topic = found;
        long now = System.nanoTime();
        if (now - askedAt >= LOOK_EVERY_NANOS) {
            askedAt = now;
            asked = setup.look(clients.admin()).toCompletableFuture();
        }
    }

    /** Another thread leaves it to the one that keeps the link, which the consumer belongs to and which is interrupted when the coordinator is closed. */
    @Override
    public void close() {
        if (keeper.isAlive() && !keeper.equals(Thread.currentThread())) {
            isLeft = true;
        } else {
            close(clients.admin(), clients.consumer(), clients.producer());
        }
    }

    /** Ends clients at once, each whatever befell the one before. They do not close cleanly while the thread is marked as interrupted, which may happen at any moment. */
    static void close(
            Admin admin,
            @Nullable KafkaConsumer<byte[], byte[]> consumer,
            @Nullable KafkaProducer<byte[], byte[]> producer) {
        boolean interrupted = false;
        List<Runnable> endings = new ArrayList<>();
        if (producer != null) {
            endings.add(() -> producer.close(Duration.ZERO));
        }
        if (consumer != null) {
            endings.add(() -> consumer.close(
                    CloseOptions.timeout(Duration.ZERO))); // else it waits for the fetch that waits at the broker
        }
        endings.add(() -> admin.close(CLOSE_BOUND));
        for (Runnable ending : endings) {
            interrupted |= Thread.interrupted();
            try {
                ending.run();
            } catch (KafkaException failed) {
                LOG.debug("a client of Kafka did not close cleanly", failed);
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static double value(Metric metric) {
        return ((Number) metric.metricValue()).doubleValue();
    }

    private static Metric metric(Map<MetricName, ? extends Metric> all, String group, String name) {
        return all.values().stream()
                .filter(each -> each.metricName().name().equals(name)
                        && each.metricName().group().equals(group))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Kafka's client has no metric " + name));
    }
}
