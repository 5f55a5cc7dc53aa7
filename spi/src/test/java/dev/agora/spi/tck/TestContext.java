package dev.agora.spi.tck;

import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.TlsMaterial;
import dev.agora.spi.Topic;
import dev.agora.spi.tck.server.PortBlock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What core would lend to a coordinator, for tests: loopback, a free port, peers that a test adds and removes. */
public final class TestContext implements CoordinatorContext, AutoCloseable {

    private final int nodeId;
    private final CoordinatorSettings settings;
    private final PeerAddress localAddress;
    private final List<PeerAddress> peers = new CopyOnWriteArrayList<>();
    private final RecordingReporter reporter = new RecordingReporter();
    private final ScheduledThreadPoolExecutor scheduler;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private volatile String topic = Topic.NAME;
    private volatile @Nullable TlsMaterial tls;

    private TestContext(int nodeId, CoordinatorSettings settings, PeerAddress localAddress) {
        this.nodeId = nodeId;
        this.settings = settings;
        this.localAddress = localAddress;
        this.scheduler = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("test-context-" + nodeId).factory());
        scheduler.setRemoveOnCancelPolicy(true); // A timer that is cancelled late is no leak.
    }

    /** A node without peers on a free port of 127.0.0.1, with settings validated against the provider's table. */
    public static TestContext of(int nodeId, CoordinatorProvider provider, Map<String, String> settings) {
        return of(new PeerAddress(nodeId, "127.0.0.1", freePort()), provider, settings);
    }

    /** A node without peers at a given address, such as that of a node that is started again. */
    public static TestContext of(PeerAddress address, CoordinatorProvider provider, Map<String, String> settings) {
        return new TestContext(address.nodeId(), CoordinatorSettings.of(provider.properties(), settings), address);
    }

    /** Nodes 1 to {@code size} that know each other. */
    public static List<TestContext> cluster(int size, CoordinatorProvider provider, Map<String, String> settings) {
        List<TestContext> nodes = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            nodes.add(of(id, provider, settings));
        }
        introduce(nodes);
        return nodes;
    }

    /** Makes all of {@code nodes} peers of each other. */
    public static void introduce(List<TestContext> nodes) {
        for (TestContext node : nodes) {
            nodes.stream().filter(other -> other != node).forEach(other -> node.addPeer(other.localAddress()));
        }
    }

    /**
     * A TCP port of 127.0.0.1 that was free just now and that no other process of tests is given. It lies below those that the system gives to clients, so
     * that none of them takes it while a server that is to come back on it is away.
     */
    public static int freePort() {
        return PortBlock.next();
    }

    /** Adds a live member. */
    public void addPeer(PeerAddress peer) {
        peers.add(peer);
    }

    /** Removes the live member of that node id. */
    public void removePeer(int id) {
        peers.removeIf(peer -> peer.nodeId() == id);
    }

    /** Sets the TLS material. A coordinator that runs finds it at its next look, as after a change of the cluster key. */
    public TestContext useTls(TlsMaterial material) {
        tls = material;
        return this;
    }

    /** Sets a topic of the test's own; call it before the coordinator is created. */
    public TestContext useTopic(String name) {
        topic = name;
        return this;
    }

    @Override
    public int nodeId() {
        return nodeId;
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public CoordinatorSettings settings() {
        return settings;
    }

    @Override
    public PeerAddress localAddress() {
        return localAddress;
    }

    @Override
    public List<PeerAddress> peers() {
        return List.copyOf(peers);
    }

    @Override
    public Optional<TlsMaterial> tls() {
        return Optional.ofNullable(tls);
    }

    @Override
    public InstantSource clock() {
        return InstantSource.system();
    }

    @Override
    public ScheduledExecutorService scheduler() {
        return scheduler;
    }

    @Override
    public Executor executor() {
        return executor;
    }

    @Override
    public RecordingReporter reporter() {
        return reporter;
    }

    /** Takes no more tasks, and returns whether all that were not cancelled end in time. In a node these threads outlive a coordinator. */
    boolean tasksEndWithin(Duration limit) throws InterruptedException {
        scheduler.setContinueExistingPeriodicTasksAfterShutdownPolicy(true);
        scheduler.shutdown();
        executor.shutdown();
        return scheduler.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS)
                && executor.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends the scheduler and the executor; close the coordinator first. */
    @Override
    public void close() {
        scheduler.shutdownNow();
        executor.shutdownNow();
    }
}
