package dev.agora.coordinator.nats;

import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.ServerAddress;
import dev.agora.spi.support.Dialler;
import dev.agora.spi.support.Failures;
import dev.agora.spi.support.Inboxes;
import dev.agora.spi.support.Link;
import dev.agora.spi.support.Window;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens a connection to one of the servers, in random order. */
final class NatsDialler implements Dialler {
    private static final int SPARE_QUEUE = 64;

    /** Runs the client's events on the thread that has them, so that they arrive in order and before its calls return. It never starts a thread. */
    private static final ExecutorService CALLER =
            new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
                @Override
                public void execute(Runnable task) {
                    task.run();
                }
            };

    /** Makes a connection: {@link Nats#connect(Options)}, and in a test one that fails when it is told to. */
    @FunctionalInterface
    interface Connecting {
        /** An open connection. */
        Connection connect(Options options) throws IOException, InterruptedException;
    }

    private final CoordinatorContext context;
    private final NatsSettings settings;
    private final Connecting connecting;
    private volatile @Nullable Attempt current; // published to the thread that aborts
    private volatile boolean aborted;
    private boolean wasUp;
    private long failures; // in a row

    NatsDialler(CoordinatorContext context, NatsSettings settings, Connecting connecting) {
        this.context = context;
        this.settings = settings;
        this.connecting = connecting;
    }

    /** Dials each server once until one answers and lets this node subscribe. The first time it must take all payloads too. */
    @Override
    public Link dial(Inboxes arriving, Window underWay) throws InterruptedException {
        List<ServerAddress> order = new ArrayList<>(settings.addresses());
        Collections.shuffle(order);
        List<CoordinatorException> refusals = new ArrayList<>();
        for (ServerAddress address : order) {
            Attempt attempt = new Attempt(address, underWay::wake, context.reporter());
            current = attempt;
            if (aborted) {
                throw new CoordinatorException(Kind.BUG, "CLOSED", "the coordinator was closed while it connected");
            }
            try {
                Link open = admitted(
                        new NatsLink(connect(attempt), attempt, context.topic(), settings, underWay), arriving);
                wasUp = true;
                failures = 0;
                return open;
            } catch (IOException | IllegalStateException e) {
                refusals.add(NatsErrors.connecting(attempt, e, settings));
            } catch (CoordinatorException e) {
                refusals.add(e);
            }
        }
        failures++;
        CoordinatorException none = Failures.ofAll(refusals);
        boolean failsTheStart = !wasUp && failures == 1 && none.kind() == Kind.CONFIG;
        throw failures < settings.maxReconnects() || failsTheStart
                ? none
                : new CoordinatorException(
                        Kind.PERMANENT,
                        "GAVE_UP",
                        "gave up after " + failures + " failed attempts (maxReconnects): " + none.getMessage()
                                + "; restart this node, or unset maxReconnects to try for ever");
    }

    private Connection connect(Attempt attempt) throws IOException, InterruptedException {
        attempt.connects();
        try {
            return connecting.connect(options(attempt));
        } catch (InterruptedException e) {
            if (attempt.connectsNoMore()) {
                throw new IOException("the connection ended while it was made", e);
            }
            throw e;
        } finally {
            attempt.connectsNoMore();
        }
    }

    private Link admitted(NatsLink open, Inboxes arriving) throws InterruptedException {
        try {
            open.admit(arriving);
            CoordinatorException complaint = open.complaint();
            if (complaint != null && !wasUp) {
                throw complaint;
            }
            return open;
        } catch (Throwable refused) {
            open.close();
            throw refused;
        }
    }

    @Override
    public Duration patience() {
        return settings.timeouts()
                .connection()
                .plus(settings.timeouts().request())
                .multipliedBy(settings.addresses().size());
    }

    @Override
    public void abort() {
        aborted = true;
        Attempt attempt = current;
        if (attempt != null) {
            attempt.abort();
        }
    }

    private Options options(Attempt attempt) throws UnknownHostException {
        Options.Builder options = Options.builder()
                .servers(numeric(attempt.address()))
                .connectionName("agora-node-" + context.nodeId())
                .connectionTimeout(settings.timeouts().connection())
                // Each link is probed and dialled anew here: the client's own reconnect loses payloads silently.
                .maxReconnects(0)
                .pingInterval(Duration.ZERO)
                .maxPingsOut(0)
                .requestCleanupInterval(Duration.ZERO)
                .reconnectBufferSize(0)
                .ignoreDiscoveredServers()
                .noHeaders() // A header that the client cannot parse ends its reader without a word.
                .noNoResponders()
                .bufferSize(settings.readBuffer())
                .maxMessagesInOutgoingQueue(settings.bounds().window() + SPARE_QUEUE)
                .dataPortType(NatsSocket.class.getName())
                .callbackExecutor(CALLER)
                .errorListener(attempt)
                .connectionListener(attempt);
        if (settings.noEcho()) {
            options.noEcho();
        }
        if (settings.tlsFirst()) {
            options.tlsFirst();
        }
        settings.tls().ifPresent(options::sslContext);
        settings.login().told().accept(options);
        return options.build();
    }

    /**
     * The URLs of a server's numeric addresses. The client cannot be given the name: it refuses one with an underscore, as containers have them. Of IPv4
     * and IPv6 this takes the one that Java prefers, so that the other's refusal does not hide what the server said.
     */
    private static String[] numeric(ServerAddress server) throws UnknownHostException {
        List<InetAddress> all = List.of(InetAddress.getAllByName(server.host()));
        return all.stream()
                .filter(all.getFirst().getClass()::isInstance)
                .map(each -> "nats://" + new ServerAddress(each.getHostAddress(), server.port()))
                .toArray(String[]::new);
    }
}
