package dev.agora.core.wire.net;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Drain;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.security.AddressRanges;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on TCP and gives every client a {@link ConnectionHandler}; each protocol has a subclass. Safe for all threads. */
public class TcpServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TcpServer.class);
    private static final Duration GOODBYE = Duration.ofSeconds(2);

    private final String name;
    private final List<ListenerConfig> listeners;
    private final NetLimits limits;
    private final TlsContextSource tls;
    private final Function<Connection, ConnectionHandler> protocol;
    private final String refusal;
    private final Ticker ticker;
    private final EventLoopGroup loops;
    private final Map<String, Channel> bound = new ConcurrentHashMap<>();
    private final List<ListenException> unbound = new CopyOnWriteArrayList<>();
    private final Set<NettyConnection> connections = ConcurrentHashMap.newKeySet();
    private final Drain handlers = new Drain();
    private final Guests guests;
    private final Repeats refusals = new Repeats(Duration.ofSeconds(10));
    private final Repeats bugs = new Repeats(Duration.ofSeconds(10));
    private final UnlistedBalancers unlisted;
    private final AtomicLong ids = new AtomicLong();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    /** Published to the event loops, and to who starts the server. */
    private volatile boolean isStopping;
    /** Published to the event loops. */
    private volatile PeerGate gate = PeerGate.open();
    /** Published to the event loops. */
    private volatile AddressRanges balancers = AddressRanges.none();

    /**
     * A server that does not listen yet.
     *
     * @param protocol makes the handler of a connection
     * @param refusal line, with CRLF, for a client beyond the limit of connections
     */
    public TcpServer(
            String name,
            List<ListenerConfig> listeners,
            NetLimits limits,
            TlsContextSource tls,
            Function<Connection, ConnectionHandler> protocol,
            String refusal,
            Ticker ticker) {
        this.name = name;
        this.listeners = List.copyOf(listeners);
        this.limits = limits;
        this.guests = new Guests(limits.connections());
        this.tls = tls;
        this.protocol = protocol;
        this.refusal = refusal;
        this.ticker = ticker;
        this.unlisted = new UnlistedBalancers(ticker);
        this.loops = new MultiThreadIoEventLoopGroup(
                limits.threads(), new DefaultThreadFactory(name + "-io", true), NioIoHandler.newFactory());
    }

    /**
     * Binds each required port and lets it go, so that one that is taken is found long before {@link #start()}.
     *
     * @throws ListenException when one cannot be bound
     */
    public void probe() {
        for (ListenerConfig listener : listeners) {
            if (!listener.isRequired() || listener.address().port() == 0) {
                continue;
            }
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(
                        listener.address().host(), listener.address().port()));
            } catch (IOException taken) {
                throw new ListenException(listener, taken);
            }
        }
    }

    /** Binds every listener. @throws ListenException when a required one cannot be bound, an address is none of this machine, or descriptors are short; nothing listens then */
    public void start() {
        for (ListenerConfig listener : listeners) {
            ChannelFuture future = bootstrap(listener)
                    .bind(listener.address().host(), listener.address().port())
                    .awaitUninterruptibly();
            if (future.isSuccess()) {
                bound.put(listener.name(), future.channel());
                if (isStopping) { // The node stops while it opens; whichever of the two comes second closes the port.
                    future.channel().close().awaitUninterruptibly(GOODBYE.toMillis());
                    return;
                }
                log.info("{} listens on {}", listener.name(), future.channel().localAddress());
                continue;
            }
            ListenException failure = new ListenException(listener, causeOf(future));
            if (listener.isRequired() || failure.isForeignAddress() || Causes.isShortage(failure)) {
                close();
                throw failure;
            }
            log.warn("{}; this node runs without it", failure.getMessage());
            unbound.add(failure);
        }
    }

    /** Why clients cannot connect, or soon cannot, with the remedy; empty when they can. */
    public Optional<String> trouble() {
        return forbidden().or(() -> guests.crowding(name)).or(unlisted::trouble);
    }

    /** Why the system lets this process have none of the ports. One that is taken does not count: several nodes may share a machine. */
    private Optional<String> forbidden() {
        boolean isForbidden =
                unbound.size() == listeners.size() && unbound.stream().allMatch(ListenException::isForbidden);
        return isForbidden ? unbound.stream().findFirst().map(ListenException::getMessage) : Optional.empty();
    }

    /** Turns away, without a word, whom {@code gate} does not admit, from now on. */
    public void admit(PeerGate gate) {
        this.gate = gate;
    }

    /** Expects a header of the PROXY protocol from the addresses of that setting, from now on. Blocks and limits then apply to the client that it names. */
    public void behind(AddressRanges balancers, String setting) {
        this.balancers = balancers;
        unlisted.belongIn(setting);
    }

    /** Cuts the open connections of those whom the gate does not admit any more. */
    public void expel() {
        expel(gate);
    }

    /** Cuts the open connections that {@code stricter} refuses. Their clients may connect again. */
    public void expel(PeerGate stricter) {
        connections.forEach(connection -> expelUnlessAdmitted(connection, stricter));
    }

    /** The port of a listener; empty when it is not bound. */
    public OptionalInt boundPort(String listener) {
        Channel channel = bound.get(listener);
        return channel != null && channel.localAddress() instanceof InetSocketAddress address
                ? OptionalInt.of(address.getPort())
                : OptionalInt.empty();
    }

    /** Number of connections now. */
    int connections() {
        return connections.size();
    }

    /** Takes no new client, for good; those who are connected go on. Idempotent. */
    public void stopListening() {
        isStopping = true;
        bound.values().forEach(channel -> channel.close().awaitUninterruptibly(GOODBYE.toMillis()));
    }

    /** Stops listening, says goodbye to the clients and cuts those that have not gone within two seconds. Their handlers have one more to end what they write. Idempotent. */
    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        stopListening();
        connections.forEach(NettyConnection::shutdown);
        long deadline = ticker.nanos() + GOODBYE.toNanos();
        for (NettyConnection connection : connections) {
            connection.awaitClosed(Math.max(0, deadline - ticker.nanos()));
        }
        connections.forEach(NettyConnection::cutBelowTls);
        handlers.stop("the work for clients of " + name, GOODBYE.dividedBy(2));
        loops.shutdownGracefully(0, GOODBYE.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(2 * GOODBYE.toMillis());
    }

    private ServerBootstrap bootstrap(ListenerConfig listener) {
        int high = limits.outboxBytes();
        return new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(high / 2, high))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(listener, channel);
                    }
                });
    }

    private void expelUnlessAdmitted(NettyConnection connection, PeerGate judge) {
        if (!judge.admits(connection.peer())) {
            log.debug(
                    "{}: connection {} of {} is cut, its address is blocked", name, connection.id(), connection.peer());
            connection.cut();
        }
    }

    private void accept(ListenerConfig listener, SocketChannel channel) {
        Peer peer = new Peer(channel.remoteAddress().getAddress(), address -> gate.admits(address));
        if (!balancers.contains(peer.address())) {
            channel.pipeline().addLast(new FirstBytes(listener, peer.address(), Optional.of(unlisted)));
            serve(listener, channel, peer, false);
            return;
        }
        count(listener, channel, peer).ifPresent(waiting -> {
            waiting.known(); // A balancer brings many clients at once.
            ProxyHeader.expect(listener.name(), channel, peer, isSecured -> {
                waiting.end();
                channel.pipeline().addLast(new FirstBytes(listener, peer.address(), Optional.empty()));
                serve(listener, channel, peer, isSecured);
            });
        });
    }

    private void serve(ListenerConfig listener, SocketChannel channel, Peer peer, boolean isSecured) {
        if (!peer.isAdmitted()) {
            log.debug("{}: {} is turned away, it is blocked", name, peer.address());
            var _ = channel.close();
            return;
        }
        if (listener.implicitTls() && tls.current().isEmpty()) {
            log.debug("{}: a client of {} is turned away, there is no certificate", name, listener.name());
            var _ = channel.close();
            return;
        }
        Optional<Guests.Stay> stay = count(listener, channel, peer);
        if (stay.isEmpty()) {
            return;
        }
        NettyConnection connection =
                new NettyConnection(name, ids.incrementAndGet(), channel, stay.get(), limits, tls, ticker);
        connections.add(connection);
        channel.closeFuture().addListener(closed -> connections.remove(connection));
        if (listener.implicitTls()) {
            channel.pipeline().addLast(new CertificateSelector(tls));
        }
        try {
            connection.install(protocol.apply(connection), listener.implicitTls(), isSecured, bug -> report(peer, bug));
        } catch (RuntimeException | LinkageError bug) { // Netty would close the connection without a word.
            report(peer, bug);
            connection.cut();
            return;
        }
        if (handlers.tryBegin()) {
            connection.whenEnded(handlers::end);
        } else {
            connection.cut();
        }
        // A block may have come between the look above and the entry into the set that expel() walks through.
        expelUnlessAdmitted(connection, gate);
    }

    private void report(Peer peer, Throwable bug) {
        if (bugs.next() > 0) {
            log.error("{}: a connection of {} cannot be served; please report this", name, peer.address(), bug);
        }
    }

    /** Counts a connection until it closes; refuses it when it is one too many. */
    private Optional<Guests.Stay> count(ListenerConfig listener, SocketChannel channel, Peer peer) {
        Optional<Guests.Stay> stay = isStopping ? Optional.empty() : guests.begin(peer);
        stay.ifPresentOrElse(
                counted -> channel.closeFuture().addListener(closed -> counted.end()),
                () -> refuse(listener, channel, peer));
        return stay;
    }

    private void refuse(ListenerConfig listener, SocketChannel channel, Peer peer) {
        long times = isStopping ? 0 : refusals.next();
        if (times > 0) {
            log.warn(
                    "{}: {} connections were refused, the last one of {}: {} are open, which are the most that this node or that address may have",
                    name,
                    times,
                    peer.address(),
                    connections.size());
        }
        if (listener.implicitTls()) {
            var _ = channel.close();
            return;
        }
        byte[] line = refusal.getBytes(StandardCharsets.US_ASCII);
        channel.writeAndFlush(Unpooled.wrappedBuffer(line)).addListener(ChannelFutureListener.CLOSE);
    }

    private static Throwable causeOf(ChannelFuture future) {
        Throwable cause = future.cause();
        return cause != null ? cause : new IllegalStateException("the bind was cancelled");
    }
}
