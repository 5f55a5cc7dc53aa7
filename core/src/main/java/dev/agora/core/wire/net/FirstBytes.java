package dev.agora.core.wire.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Ends a connection whose first bytes show a mistake of configuration: a header of the PROXY protocol that nobody expects, plain HTTP on a port
 * of TLS (ADR 138), or TLS on a plain port. It looks at the first read, and then leaves the pipeline. Confined to the connection's event loop.
 */
final class FirstBytes extends ChannelInboundHandlerAdapter {
    private static final int LOOKED_AT = 16;

    /** Versions 1 and 2. {@code PROXY} alone may be a tag of IMAP. */
    private static final Pattern PROXY_HEADER = Pattern.compile("PROXY (TCP[46] |UNKNOWN)|\r\n\r\n\0\r\nQUIT\n");

    private static final Pattern HTTP = Pattern.compile("[A-Z]{3,7} /");

    /** A record of the handshake (RFC 8446 §5.1). Read as lines, one such would count as several protocol errors. */
    private static final String TLS_HELLO = "\026\003";

    private static final String USE_TLS = """
            HTTP/1.1 400 Bad Request\r
            Content-Type: text/plain\r
            Connection: close\r
            \r
            This port speaks TLS. Write https:// in place of http://.
            """;

    private final ListenerConfig listener;
    private final InetAddress peer;
    private final Optional<UnlistedBalancers> balancers;
    private boolean isEnded;

    /** @param balancers empty behind a listed balancer, whose clients are not to be listed */
    FirstBytes(ListenerConfig listener, InetAddress peer, Optional<UnlistedBalancers> balancers) {
        this.listener = listener;
        this.peer = peer;
        this.balancers = balancers;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        isEnded = isEnded || ends(context, bytes);
        if (isEnded) {
            bytes.release();
        } else {
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
        }
    }

    private boolean ends(ChannelHandlerContext context, ByteBuf bytes) {
        String start = bytes.toString(
                bytes.readerIndex(), Math.min(LOOKED_AT, bytes.readableBytes()), StandardCharsets.ISO_8859_1);
        if (PROXY_HEADER.matcher(start).lookingAt()) {
            balancers.ifPresent(unlisted -> unlisted.sentHeader(listener.name(), peer));
            var _ = context.close(); // Without a reply: an MTA would take a 500 for final, and bounce its mail.
            return true;
        }
        balancers.ifPresent(unlisted -> unlisted.sentNone(peer));
        if (listener.implicitTls() && HTTP.matcher(start).lookingAt()) {
            context.writeAndFlush(Unpooled.copiedBuffer(USE_TLS, StandardCharsets.US_ASCII))
                    .addListener(ChannelFutureListener.CLOSE);
            return true;
        }
        if (!listener.implicitTls() && start.startsWith(TLS_HELLO)) {
            var _ = context.close();
            return true;
        }
        return false;
    }
}
