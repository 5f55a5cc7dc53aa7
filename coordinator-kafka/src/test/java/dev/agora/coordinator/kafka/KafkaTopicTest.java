package dev.agora.coordinator.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.coordinator.kafka.TestNodes.Node;
import dev.agora.spi.CoordinatorHealth.Degraded;
import dev.agora.spi.CoordinatorHealth.Up;
import dev.agora.spi.Payload;
import dev.agora.spi.tck.TestContext;
import java.lang.reflect.Proxy;
import java.net.ServerSocket;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The topic: created, found otherwise than asked, too small, extended, deleted. */
class KafkaTopicTest {
    private final TestBroker broker = TestBroker.running();
    private final TestNodes nodes = new TestNodes();
    private final Admin admin = broker.admin();
    private final ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, nodes.topic());

    @AfterEach
    void closeNodes() {
        nodes.close();
        admin.close();
    }

    @Test
    void itIsCreatedAsTheSettingsSay() throws Exception {
        Node one = nodes.started(
                1, Map.of("brokers", broker.plain(), "partitions", "3", "replicationFactor", "1", "retention", "2m"));
        assertThat(one.coordinator().health()).isInstanceOf(Up.class);
        Map<String, TopicDescription> found =
                admin.describeTopics(List.of(nodes.topic())).allTopicNames().get();
        assertThat(found.values())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).hasSize(3));
        Map<ConfigResource, Config> configs =
                admin.describeConfigs(List.of(resource)).all().get();
        assertThat(configs.values().iterator().next().entries())
                .anyMatch(entry -> entry.name().equals("retention.ms") && "120000".equals(entry.value()))
                .anyMatch(
                        entry -> entry.name().equals("message.timestamp.type") && "LogAppendTime".equals(entry.value()))
                .anyMatch(entry -> entry.name().equals("cleanup.policy") && "delete".equals(entry.value()));
    }

    /** The client asks a frozen broker of several until a question has failed. Here its first question goes to a silent port. */
    @Test
    void asksAgainWhenTheBrokerThatWasAskedIsSilent() throws Exception {
        Map<String, String> given = Map.of("brokers", broker.plain());
        nodes.started(1, given).awaitUp();
        try (ServerSocket frozen = new ServerSocket(0);
                Admin silent = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + frozen.getLocalPort()));
                TestContext context =
                        TestContext.of(2, new KafkaProvider(), given).useTopic(nodes.topic())) {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            Admin turning = (Admin) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Admin.class},
                    (_, method, arguments) -> method.invoke(isFirst.getAndSet(false) ? silent : admin, arguments));

            var state = new TopicSetup(KafkaSettings.of(context.settings()), context).look(turning);

            assertThat(state).succeedsWithin(TestNodes.PATIENCE);
        }
    }

    @Test
    void usesOneWhoseBrokersDescribeNoConfiguration() throws Exception {
        create(Map.of(), 1);
        KafkaFuture<Config> failed = failed(new UnsupportedVersionException("no DESCRIBE_CONFIGS"));

        TopicState state = setUp("describeConfigs", new DescribeConfigsResult(Map.of(resource, failed)) {});

        assertThat(state.trouble()).isEmpty();
    }

    @Test
    void blamesNoCertificateWhenTheBrokersRefuseItsConfiguration() {
        KafkaFuture<CreateTopicsResult.TopicMetadataAndConfig> failed =
                failed(new InvalidConfigurationException("cannot set segment.ms"));

        assertThatThrownBy(() -> setUp("createTopics", new CreateTopicsResult(Map.of(nodes.topic(), failed)) {}))
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("segment.ms");
    }

    @Test
    void usesOneFoundOtherwiseThanAskedAndStaysUpWithARemark() throws Exception {
        create(Map.of("retention.ms", "604800000"), 2);
        Map<String, String> asked = Map.of("brokers", broker.plain(), "partitions", "4");
        Node one = nodes.started(1, asked);
        Node two = nodes.started(2, asked);
        assertThat(one.coordinator().health()).isInstanceOf(Up.class);
        one.accepted(Payload.EMPTY);
        await().atMost(TestNodes.PATIENCE).until(() -> two.taken().contains(Payload.EMPTY));
        assertThat(one.coordinator().remark())
                .contains(
                        nodes.topic(),
                        "partitions 2 instead of 4",
                        "retention 604800 s instead of 3600 s",
                        "used as it is");

        alter("retention.ms", "7200000");

        await().atMost(TestNodes.PATIENCE)
                .until(() -> one.coordinator().remark().contains("retention 7200 s instead of 3600 s"));
        assertThat(one.reporter().healths()).hasSize(1);
    }

    @Test
    void oneWhosePolicyDropsPayloadsShowsInTheHealthUntilItIsMended() throws Exception {
        create(Map.of("cleanup.policy", "compact"), 1);
        Node one = nodes.started(1, Map.of("brokers", broker.plain()));
        one.awaitHealth(Degraded.class);
        assertThat(one.reporter().healths())
                .as("a live switch goes on at the first Up")
                .noneMatch(Up.class::isInstance);
        assertThat(one.coordinator().health())
                .isInstanceOfSatisfying(
                        Degraded.class,
                        degraded -> assertThat(degraded.reason()).contains(nodes.topic(), "cleanup.policy compact"));
        alter("cleanup.policy", "delete");
        one.awaitUp();
    }

    @Test
    void oneThatTakesLessThanABatchIsAConfigErrorWithTheRemedy() throws Exception {
        create(Map.of("max.message.bytes", "262144"), 1);
        assertThat(nodes.refused(Map.of("brokers", broker.plain())))
                .hasMessageContainingAll(nodes.topic(), "262144", "max.message.bytes", "message.max.bytes");
    }

    @Test
    void aLimitLoweredLaterFailsThePayloadAsConfigAndShowsInTheHealth() throws Exception {
        Node one = nodes.started(1, Map.of("brokers", broker.plain()));
        alter("max.message.bytes", "1000");
        await().atMost(TestNodes.PATIENCE)
                .until(() -> one.coordinator()
                        .publish(Payload.copyOf(new byte[5_000]))
                        .toCompletableFuture()
                        .handle((taken, failure) -> failure != null)
                        .join());
        assertThat(one.refused(Payload.copyOf(new byte[5_000]))).hasMessageContaining("max.message.bytes");
        one.awaitHealth(Degraded.class);
        one.accepted(Payload.EMPTY);

        one.refused(Payload.copyOf(new byte[5_000]));
        alter("max.message.bytes", "1048576");
        one.awaitUp(); // without another publish
    }

    @Test
    void namesAQuotaThatHoldsTheNodeBack() throws Exception {
        Node one = nodes.started(1, Map.of("brokers", broker.plain(), "groupId", "limited"));
        ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "limited-1-receive"));
        List<ClientQuotaAlteration.Op> little = List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1_000.0));
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(client, little)))
                .all()
                .get();

        await().atMost(TestNodes.PATIENCE).untilAsserted(() -> {
            one.accepted(Payload.copyOf(new byte[20_000]));
            assertThat(one.coordinator().health().toString()).contains("Degraded", "quota", "limited-");
        });
    }

    @Test
    void partitionsAddedLaterAreReadFromTheirBeginning() throws Exception {
        Node one = nodes.started(1, Map.of("brokers", broker.plain()));
        admin.createPartitions(Map.of(nodes.topic(), NewPartitions.increaseTo(3)))
                .all()
                .get();
        publishRaw(2, 42);
        await().atMost(TestNodes.PATIENCE).until(() -> one.taken().contains(Payload.copyOf(new byte[] {42})));
        assertThat(one.reporter().gaps()).anyMatch(gap -> gap.contains("3 partitions"));
        one.awaitUp();
    }

    @Test
    void oneThatIsDeletedIsCreatedAgainAndPayloadsFlow() throws Exception {
        Node one = nodes.started(1, Map.of("brokers", broker.plain()));
        Node two = nodes.started(2, Map.of("brokers", broker.plain()));
        one.accepted(Payload.EMPTY);
        await().atMost(TestNodes.PATIENCE).until(() -> two.taken().contains(Payload.EMPTY));

        admin.deleteTopics(List.of(nodes.topic())).all().get();

        await().atMost(TestNodes.PATIENCE)
                .until(() -> two.reporter().gaps().stream().anyMatch(gap -> gap.contains("the topic was deleted")));
        Payload later = Payload.copyOf(new byte[] {7});
        await().atMost(TestNodes.PATIENCE)
                .until(() -> one.coordinator()
                        .publish(later)
                        .toCompletableFuture()
                        .handle((taken, failure) -> failure == null)
                        .join());
        await().atMost(TestNodes.PATIENCE).until(() -> two.taken().contains(later));
        one.awaitUp();
        two.awaitUp();
    }

    /** Sets the topic up at brokers that give this answer to one kind of request. */
    private TopicState setUp(String request, Object answer) throws Exception {
        Admin odd = (Admin) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Admin.class},
                (_, method, arguments) -> method.getName().equals(request) ? answer : method.invoke(admin, arguments));
        try (TestContext context = TestContext.of(1, new KafkaProvider(), Map.of("brokers", broker.plain()))
                .useTopic(nodes.topic())) {
            return new TopicSetup(KafkaSettings.of(context.settings()), context).require(odd);
        }
    }

    private static <T> KafkaFuture<T> failed(Exception failure) {
        KafkaFutureImpl<T> future = new KafkaFutureImpl<>();
        future.completeExceptionally(failure);
        return future;
    }

    private void create(Map<String, String> config, int partitions) throws Exception {
        NewTopic made = new NewTopic(nodes.topic(), partitions, (short) 1).configs(config);
        admin.createTopics(List.of(made)).all().get();
    }

    private void alter(String key, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        Map<ConfigResource, Collection<AlterConfigOp>> change = Map.of(resource, List.of(set));
        admin.incrementalAlterConfigs(change).all().get();
    }

    private void publishRaw(int partition, int value) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", broker.plain(), "metadata.max.age.ms", 100);
        try (KafkaProducer<byte[], byte[]> raw =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            ProducerRecord<byte[], byte[]> entry =
                    new ProducerRecord<>(nodes.topic(), partition, null, new byte[] {(byte) value});
            raw.send(entry).get();
        }
    }
}
