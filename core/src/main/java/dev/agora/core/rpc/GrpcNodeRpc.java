package dev.agora.core.rpc;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Causes;
import dev.agora.spi.TlsMaterial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls to other nodes over gRPC and mutual TLS 1.3; calls from them arrive in the {@link RpcDispatcher}, which a server elsewhere feeds. A
 * call by node id is answered only by the holder of a certificate of that id. Safe for all threads.
 */
public final class GrpcNodeRpc implements NodeRpc, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(GrpcNodeRpc.class);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

    private final NodeId self;
    private final Function<NodeId, Optional<HostPort>> addresses;
    private final Function<NodeId, Optional<ClusterId>> clusters;
    private final RpcDispatcher dispatcher;
    private volatile SslContext tls; // Published to the callers.
    private final Duration inactivity;
    private final Map<NodeId, RpcChannel> byNode = new ConcurrentHashMap<>();
    private final List<Consumer<NodeId>> disconnects = new CopyOnWriteArrayList<>();
    private final Set<String> acrossClusters = ConcurrentHashMap.newKeySet();
    private final DeathCheck deaths;
    private volatile boolean closed;

    /**
     * A caller in the name of {@code self}.
     *
     * @param addresses says where a member listens, empty when unknown
     * @param clusters says which cluster a member is of, {@code self} included; empty when unknown
     * @param inactivity time after which an unused connection is closed; at least a second
     */
    public GrpcNodeRpc(
            NodeId self,
            TlsMaterial tls,
            Function<NodeId, Optional<HostPort>> addresses,
            Function<NodeId, Optional<ClusterId>> clusters,
            RpcDispatcher dispatcher,
            Duration inactivity) {
        this.self = self;
        this.addresses = addresses;
        this.clusters = clusters;
        this.dispatcher = dispatcher;
        this.deaths = new DeathCheck(addresses);
        this.inactivity = inactivity;
        this.tls = NodeTrust.client(tls);
    }

    /** Goes on with another certificate and other authorities: the next calls open new connections, calls under way end on the old ones. */
    public void renew(TlsMaterial changed) {
        tls = NodeTrust.client(changed);
        byNode.keySet().forEach(this::forget);
    }

    /** Gives up the connection to {@code node}; calls under way end on it, and a later call opens a new one. */
    public void forget(NodeId node) {
        retire(byNode.remove(node));
    }

    private static void retire(@Nullable RpcChannel channel) {
        if (channel != null) {
            channel.retire();
        }
    }

    @Override
    public void serve(String method, Handler handler) {
        dispatcher.serve(method, handler);
    }

    @Override
    public void serveAsync(String method, AsyncHandler handler) {
        dispatcher.serveAsync(method, handler);
    }

    /** Calls {@code listener} with the node id whenever a connection to or from a node ends; it must not block. Crash evidence, not proof. */
    public void onDisconnect(Consumer<NodeId> listener) {
        disconnects.add(listener);
    }

    /** Calls {@code listener} with each node whose process has died: a connection ended, and its machine refuses new ones. It must not block. */
    public void onDeath(Consumer<NodeId> listener) {
        deaths.listen(listener);
    }

    /** Tells the listeners that a connection of {@code node} ended, and looks whether its process has died; called by the server too. */
    public void disconnected(NodeId node) {
        if (!closed) {
            disconnects.forEach(listener -> listener.accept(node));
            deaths.begin(node);
        }
    }

    @Override
    public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
        Optional<RpcException> refused = check(method, request);
        if (refused.isPresent()) {
            return CompletableFuture.failedFuture(refused.get());
        }
        if (node.equals(self)) {
            return dispatcher
                    .dispatch(self, method, request)
                    .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(local(method, failure)));
        }
        Optional<HostPort> address = addresses.apply(node);
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new RpcException(RpcException.Kind.NOT_SENT, "node " + node + " is not a known member", null));
        }
        Optional<ClusterId> own = acrossClusters.contains(method) ? Optional.empty() : clusters.apply(self);
        return channel(node, address.get()).call(method, request, timeout, own.or(() -> clusters.apply(node)));
    }

    /** Lets these methods reach a node that gossip shows in another cluster. All others stay in the caller's own. */
    public void allowAcrossClusters(String... methods) {
        acrossClusters.addAll(List.of(methods));
    }

    /** Whether a call that has come may be meant for this node: not when it is for the node with this id in another cluster. */
    public boolean isMeant(Metadata headers) {
        String meant = headers.get(RpcMethods.CLUSTER);
        return meant == null
                || clusters.apply(self).map(own -> own.toString().equals(meant)).orElse(true);
    }

    private Optional<RpcException> check(String method, byte[] request) {
        if (closed) {
            return Optional.of(new RpcException(RpcException.Kind.NOT_SENT, "this node stops", null));
        }
        if (request.length > MAX_MESSAGE_BYTES) {
            return Optional.of(new RpcException(
                    RpcException.Kind.NOT_SENT,
                    "'" + method + "': a request of " + request.length + " bytes, at most " + MAX_MESSAGE_BYTES,
                    null));
        }
        return Optional.empty();
    }

    private RpcChannel channel(NodeId node, HostPort address) {
        List<RpcChannel> moved = new ArrayList<>();
        RpcChannel channel = byNode.compute(node, (id, present) -> {
            SslContext now = tls;
            if (present != null && present.isOf(now)) {
                if (present.address().equals(address)) {
                    return present;
                }
                log.info("node {} moved from {} to {}", node, present.address(), address);
                moved.add(present);
            } else {
                retire(present);
            }
            return new RpcChannel(
                    address, ClusterAuthority.serverName(node), now, inactivity, () -> disconnected(node));
        });
        // Outside the map's lock: its calls fail here, and their callers may call again.
        moved.forEach(RpcChannel::close);
        return channel;
    }

    /**
     * Gives up a connection to {@code node} that no longer brings answers: the next call opens a new one, calls under way end on the old one.
     * Returns false when the last call was answered, and the connection stays.
     */
    public boolean reconnect(NodeId node) {
        RpcChannel present = byNode.get(node);
        if (present == null) {
            return true;
        }
        if (!present.isSilent()) {
            return false;
        }
        if (byNode.remove(node, present)) {
            present.retire();
        }
        return true;
    }

    /** Whether the last call to {@code node} that ended brought no answer. */
    public boolean isSilent(NodeId node) {
        RpcChannel present = byNode.get(node);
        return present != null && present.isSilent();
    }

    private static RpcException local(String method, Throwable failure) {
        Throwable cause = Causes.unwrapped(failure);
        return cause instanceof RpcException known
                ? known
                : new RpcException(RpcException.Kind.UNKNOWN, "'" + method + "' on this node: no answer", cause);
    }

    /** Breaks all connections; what is under way fails. Bounded, idempotent. */
    @Override
    public void close() {
        closed = true;
        List<RpcChannel> all = new ArrayList<>(byNode.values());
        all.forEach(RpcChannel::close);
        try {
            for (RpcChannel channel : all) {
                if (!channel.awaitClosed(CLOSE_LIMIT)) {
                    log.warn("connection to {} did not end within {}", channel.address(), CLOSE_LIMIT);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        dispatcher.close();
    }
}
