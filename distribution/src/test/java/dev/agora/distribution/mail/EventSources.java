package dev.agora.distribution.mail;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Thousands of JMAP event sources (RFC 8620 §7.3) of one client process, which count what they are told. Safe for all threads. */
final class EventSources implements AutoCloseable {
    /** Handshakes that are under way at once. */
    private static final int OPENING = 64;

    private static final int LONGEST_LINE = 16_384;
    private static final int LIMIT_SECONDS = 120;

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Semaphore opening = new Semaphore(OPENING);
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger told = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private final int port;
    private final SslContext tls;

    /** To a server on this machine. */
    EventSources(int port) throws IOException {
        this.port = port;
        tls = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .build();
    }

    /** Opens one more, soon; waits while too many are being opened. Throws when they do not open. */
    void open(String account, String password) throws IOException, InterruptedException {
        if (!opening.tryAcquire(LIMIT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("no event source opens any more after " + open.get());
        }
        String login = Base64.getEncoder().encodeToString((account + ":" + password).getBytes(StandardCharsets.UTF_8));
        String request =
                "GET /jmap/eventsource/?types=*&closeafter=no&ping=0 HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic "
                        + login + "\r\n\r\n";
        new Bootstrap()
                .group(loops)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(
                                        tls.newHandler(channel.alloc()),
                                        new LineBasedFrameDecoder(LONGEST_LINE),
                                        new Stream(request));
                    }
                })
                .connect("127.0.0.1", port)
                .channel()
                .closeFuture()
                .addListener(closed -> lost.incrementAndGet());
    }

    /** Streams that were answered. */
    int open() {
        return open.get();
    }

    /** Streams that were told of a state. */
    int told() {
        return told.get();
    }

    /** Streams that ended. */
    int lost() {
        return lost.get();
    }

    /** The lines of one stream; those of chunked encoding lie between them. */
    private final class Stream extends SimpleChannelInboundHandler<ByteBuf> {
        private final String request;
        private boolean isTold;

        Stream(String request) {
            this.request = request;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            var _ = context.writeAndFlush(Unpooled.copiedBuffer(request, StandardCharsets.US_ASCII));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf line) {
            String text = line.toString(StandardCharsets.US_ASCII);
            if (text.startsWith("HTTP/1.1 200")) {
                open.incrementAndGet();
                opening.release();
            } else if (text.startsWith("HTTP/1.1")) {
                System.err.println("event source: " + text);
                var _ = context.close();
            } else if (text.equals("event: state") && !isTold) {
                isTold = true;
                told.incrementAndGet();
            }
        }
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
