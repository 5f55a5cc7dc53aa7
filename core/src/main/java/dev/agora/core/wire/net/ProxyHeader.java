package dev.agora.core.wire.net;

import dev.agora.core.runtime.Repeats;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxySSLTLV;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the header by which a balancer names its client, before the connection is served. Confined to the connection's event loop. Source: HAProxy's
 * "The PROXY protocol", versions 1 and 2.
 */
final class ProxyHeader extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(ProxyHeader.class);
    private static final Repeats failures = new Repeats(Duration.ofMinutes(1));
    /** The protocol asks for 3 s at least, to cover a packet that is sent again (§2). */
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private final String listener;
    private final Peer peer;
    private final Taker taker;
    private final Future<?> deadline;

    /** Serves the connection once its client is known. */
    @FunctionalInterface
    interface Taker {
        /** Adds its handlers to the pipeline, or closes the connection. {@code isSecure} says that the client speaks TLS with the balancer. */
        void take(boolean isSecure);
    }

    private ProxyHeader(String listener, Channel channel, Peer peer, Taker taker) {
        this.listener = listener;
        this.peer = peer;
        this.taker = taker;
        this.deadline = channel.eventLoop()
                .schedule(
                        () -> refuse(channel, "none came within " + LONGEST.toSeconds() + " s"),
                        LONGEST.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /** Waits for the header on a new channel, and tells {@code peer} its client. A connection without a header is closed, as guessing would let clients lie. */
    static void expect(String listener, Channel channel, Peer peer, Taker taker) {
        ProxyHeader header = new ProxyHeader(listener, channel, peer, taker);
        channel.closeFuture().addListener(closed -> header.deadline.cancel(false));
        channel.pipeline().addLast(new HAProxyMessageDecoder(), header);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HAProxyMessage header) {
            try {
                take(context, header);
            } finally {
                header.release();
            }
        } else {
            context.pipeline().remove(this);
            context.fireChannelRead(message);
        }
    }

    private void take(ChannelHandlerContext context, HAProxyMessage header) {
        switch (header.proxiedProtocol().addressFamily()) {
            case AF_IPv4, AF_IPv6 -> peer.named(InetAddress.ofLiteral(header.sourceAddress()));
            case AF_UNSPEC, AF_UNIX -> {} // The balancer speaks for itself, as in a health check.
        }
        deadline.cancel(false);
        taker.take(header.tlvs().stream().anyMatch(tlv -> tlv instanceof HAProxySSLTLV tls && tls.isPP2ClientSSL()));
        context.fireChannelActive();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        // The protocol has got no bytes yet. It would answer this event with a second read, which STARTTLS cannot bear.
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof DecoderException) {
            // The decoder's message quotes what came, which may be a password.
            refuse(context.channel(), "something else came");
        } else {
            log.debug(
                    "{}: a connection of {} ends before its first bytes: {}",
                    listener,
                    peer.address(),
                    cause.toString());
            var _ = context.close();
        }
    }

    private void refuse(Channel channel, String reason) {
        long times = failures.next();
        if (times > 0) {
            log.warn(
                    "{} connections of balancers were closed for want of a header of the PROXY protocol, the last one of {} to {}, where {}:"
                            + " make the balancer send it, or take the address out of the proxy.* setting",
                    times,
                    peer.address().getHostAddress(),
                    listener,
                    reason);
        }
        var _ = channel.close();
    }
}
