package dev.agora.core.raft.peer;

import dev.agora.core.rpc.NodeTrust;
import dev.agora.spi.TlsMaterial;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.SingleThreadEventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.socket.SocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;

/**
 * Mutual TLS on both ends of Ratis' connections, whose certificate and authorities change while the node runs: each handshake takes those of its moment. Keeps the
 * connections in sight, to end those of nodes that are trusted no more. Safe for all threads.
 */
public final class PeerTls {
    /** Whoever has no certificate can only begin them, and each takes a descriptor for ten seconds. */
    public static final int MOST_HANDSHAKES = 64;

    /** How long the others have to follow a new key in use and to connect anew, before their old connections are ended. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final Present server;
    private final Present client;
    private final Set<Channel> incoming = ConcurrentHashMap.newKeySet();
    private final Set<Channel> dialled = ConcurrentHashMap.newKeySet();
    private final Handshakes handshakes = new Handshakes();

    private volatile X509ExtendedTrustManager trust;
    /** The authority of the key in use. Published to the event loops. */
    private volatile X500Principal issuer;

    /** Uses {@code tls} until {@link #renew} is called. */
    public PeerTls(TlsMaterial tls) {
        trust = NodeTrust.trustManager(tls);
        issuer = NodeTrust.issuer(tls);
        server = new Present(NodeTrust.server(tls));
        client = new Present(NodeTrust.client(tls));
    }

    /**
     * Takes another certificate and other authorities. Ends the connections of nodes that are trusted no more. When another key is in use, soon ends those that the
     * key before has proven: a node without the new key can be called by nobody, and would go on to win elections over its old connections.
     */
    public void renew(TlsMaterial tls) {
        trust = NodeTrust.trustManager(tls);
        server.now = NodeTrust.server(tls);
        client.now = NodeTrust.client(tls);
        X500Principal before = issuer;
        issuer = NodeTrust.issuer(tls);
        // Ratis keeps its connection to a former member, and uses it again when that one comes back.
        dialled.forEach(channel -> channel.eventLoop().execute(() -> endUnless(channel, this::isTrusted)));
        for (Channel channel : incoming) {
            channel.eventLoop().execute(() -> endUnless(channel, this::isTrusted));
            if (!issuer.equals(before)) {
                Runnable late = () -> endUnless(
                        channel, chain -> chain[0].getIssuerX500Principal().equals(issuer));
                var _ = channel.eventLoop().schedule(late, GRACE.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    /**
     * Notes the connection that Ratis is opening on this event loop, and gives it a {@link SilenceLimit}. Ratis lets nobody configure its connections; it only asks
     * us for a TLS engine, and the connection is then the one that has none yet.
     */
    private void watchDialled() {
        if (ThreadExecutorMap.currentExecutor() instanceof SingleThreadEventLoop loop) {
            loop.registeredChannelsIterator().forEachRemaining(channel -> {
                if (channel instanceof SocketChannel
                        && channel.isActive()
                        && channel.parent() == null
                        && channel.pipeline().get(SslHandler.class) == null) {
                    channel.pipeline().addFirst(new SilenceLimit());
                    dialled.add(channel);
                    var _ = channel.closeFuture().addListener(_ -> dialled.remove(channel));
                }
            });
        }
    }

    /** Looks at a connection once its handshake is over: one that is under way goes by the authorities before. */
    private static void endUnless(Channel channel, Predicate<X509Certificate[]> isWelcome) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null) {
            var _ = tls.handshakeFuture().addListener(_ -> {
                if (channel.isActive()
                        && peerChain(tls.engine()).filter(isWelcome).isEmpty()) {
                    var _ = channel.pipeline()
                            .firstContext()
                            .close(); // Past gRPC, which would wait for the calls under way.
                }
            });
        }
    }

    private static Optional<X509Certificate[]> peerChain(SSLEngine engine) {
        try {
            return Optional.of(Arrays.stream(engine.getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new));
        } catch (SSLPeerUnverifiedException stranger) {
            return Optional.empty();
        }
    }

    /** Whether a chain is of an authority that is trusted now. */
    private boolean isTrusted(X509Certificate[] chain) {
        try {
            trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException stranger) {
            return false;
        }
    }

    /** What Ratis' connections to other nodes are made with; each gets a {@link SilenceLimit}. */
    public SslContext client() {
        return client;
    }

    /** What connections of other nodes are taken with. */
    public SslContext server() {
        return server;
    }

    /** The same as a part of gRPC's server, which keeps the connections in sight. */
    InternalProtocolNegotiator.ProtocolNegotiator negotiator() {
        return new Watch(InternalProtocolNegotiators.serverTls(server));
    }

    /** Another context each time: sessions of the one before cannot be resumed, so nobody returns by one who is trusted no more. */
    private final class Present extends SslContext {
        private volatile SslContext now;

        Present(SslContext first) {
            now = first;
        }

        @Override
        public boolean isClient() {
            return now.isClient();
        }

        @Override
        public List<String> cipherSuites() {
            return now.cipherSuites();
        }

        @Override
        @SuppressWarnings("deprecation") // SslContext demands the method all the same.
        public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return now.applicationProtocolNegotiator();
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            return now.newEngine(allocator);
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
            if (isClient()) {
                watchDialled();
            }
            return now.newEngine(allocator, host, port);
        }

        @Override
        public SSLSessionContext sessionContext() {
            return now.sessionContext();
        }
    }

    /** Notes each connection before its handshake begins. */
    private final class Watch implements InternalProtocolNegotiator.ProtocolNegotiator {
        private final InternalProtocolNegotiator.ProtocolNegotiator tls;

        Watch(InternalProtocolNegotiator.ProtocolNegotiator tls) {
            this.tls = tls;
        }

        @Override
        public AsciiString scheme() {
            return tls.scheme();
        }

        @Override
        public ChannelHandler newHandler(GrpcHttp2ConnectionHandler http) {
            ChannelHandler handshake = tls.newHandler(http);
            return new ChannelHandlerAdapter() {
                @Override
                public void handlerAdded(ChannelHandlerContext context) {
                    Channel channel = context.channel();
                    handshakes.begin(channel);
                    var _ = channel.closeFuture().addListener(_ -> handshakes.end(channel));
                    incoming.add(channel);
                    var _ = channel.closeFuture().addListener(_ -> incoming.remove(channel));
                    context.pipeline().replace(this, null, handshake).addFirst(new SilenceLimit());
                    context.executor().execute(() -> watchHandshake(channel)); // Only then has gRPC added TLS.
                }
            };
        }

        /** A channel that has closed meanwhile has no TLS any more. */
        private void watchHandshake(Channel channel) {
            SslHandler ssl = channel.pipeline().get(SslHandler.class);
            if (ssl != null) {
                var _ = ssl.handshakeFuture().addListener(_ -> handshakes.end(channel));
            }
        }

        @Override
        public void close() {
            tls.close();
        }
    }
}
