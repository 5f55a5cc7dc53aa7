package dev.agora.coordinator.kafka;

import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.support.Dialler;
import dev.agora.spi.support.Inboxes;
import dev.agora.spi.support.Link;
import dev.agora.spi.support.Window;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Probes the brokers, ensures the topic, and opens clients that resume where the last ones stopped. */
final class KafkaDialler implements Dialler {
    private static final long METADATA_PAUSE_MILLIS = 10;

    private final KafkaSettings settings;
    private final CoordinatorContext context;
    private final KafkaErrors errors;
    private final BrokerProbe probe;
    private final TopicSetup setup;
    private final Bookmark bookmark = new Bookmark();
    private final Envelope envelope;

    KafkaDialler(CoordinatorContext context, KafkaSettings settings) {
        this.settings = settings;
        this.context = context;
        this.errors = new KafkaErrors(settings);
        this.probe = new BrokerProbe(settings);
        this.setup = new TopicSetup(settings, context);
        this.envelope = new Envelope(context.nodeId());
    }

    @Override
    public Link dial(Inboxes arriving, Window underWay) throws InterruptedException {
        ClientConfig config = new ClientConfig(settings, context.nodeId(), probe.requireOne());
        try {
            return open(config, arriving);
        } catch (InterruptException e) {
            throw KafkaErrors.interrupted(e);
        } catch (ExecutionException | KafkaException e) {
            CoordinatorException failure = errors.of("to connect", e);
            if (failure.kind() == Kind.TRANSIENT) {
                probe.requireTls();
            }
            throw failure;
        }
    }

    private Link open(ClientConfig config, Inboxes arriving) throws InterruptedException, ExecutionException {
        Admin admin = Admin.create(config.admin());
        KafkaConsumer<byte[], byte[]> consumer = null;
        KafkaProducer<byte[], byte[]> producer = null;
        try {
            TopicState topic = setup.require(admin);
            if (topic.unfit().isPresent()) {
                throw topic.unfit().get();
            }
            consumer = new KafkaConsumer<>(config.consumer(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
            producer = new KafkaProducer<>(config.producer(), new ByteArraySerializer(), new ByteArraySerializer());
            if (bookmark.isOfOtherTopic(topic)) {
                // The last link may have ended with another sign, such as an offset that is gone.
                context.reporter().possibleGap("the topic was deleted and created again: what was unread is lost");
            }
            bookmark.place(consumer, topic);
            awaitTopic(producer, topic);
            var clients = new KafkaLink.Clients(admin, consumer, producer);
            return new KafkaLink(clients, setup, topic, bookmark, envelope, arriving, errors);
        } catch (Throwable failure) {
            KafkaLink.close(admin, consumer, producer);
            throw failure;
        }
    }

    /** Waits until the producer knows the topic, so that publishing never has to. */
    private void awaitTopic(KafkaProducer<byte[], byte[]> producer, TopicState topic) throws InterruptedException {
        long deadline = System.nanoTime() + settings.timeoutSession().toNanos();
        while (true) {
            try {
                producer.partitionsFor(topic.name());
                return;
            } catch (TimeoutException notYet) {
                if (System.nanoTime() - deadline >= 0) {
                    throw notYet;
                }
                Thread.sleep(METADATA_PAUSE_MILLIS);
            }
        }
    }
}
