package dev.agora.core.wire.net;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Ticker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.zip.DataFormatException;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection over a Netty channel: the next bytes are read from the socket only when those before were handled. Its handler's calls run on
 * {@link SerialTasks}; what that thread owns is marked.
 */
final class NettyConnection implements Connection, SerialTasks.Owner {
    private static final Logger log = LoggerFactory.getLogger(NettyConnection.class);
    private static final int GATHER_BYTES = 32 * 1024;
    /** Has the system acknowledge what came at once, not after 40 ms (Linux only). */
    private static final ChannelOption<Boolean> QUICK_ACK = NioChannelOption.of(ExtendedSocketOptions.TCP_QUICKACK);

    private final long id;
    private final SocketChannel channel;
    private final Guests.Stay stay;
    private final NetLimits limits;
    private final TlsContextSource tls;
    private final IdleTimer idle;
    private final SerialTasks tasks;
    private final Outbox outbox;
    private @Nullable ConnectionHandler handler;

    /** Owned by the serial thread; null while there is nothing to send. */
    private @Nullable ByteBuf gathered;

    /** Owned by the serial thread: whether anything was sent since the last read. */
    private boolean hasAnswered;

    /** Owned by the serial thread; null until the client asked for it. */
    private @Nullable Compression compression;

    /** Published to both threads. */
    private volatile boolean isSecure;

    private volatile boolean isClosing;

    NettyConnection(
            String name,
            long id,
            SocketChannel channel,
            Guests.Stay stay,
            NetLimits limits,
            TlsContextSource tls,
            Ticker ticker) {
        this.id = id;
        this.stay = stay;
        this.channel = channel;
        this.limits = limits;
        this.tls = tls;
        this.tasks = new SerialTasks(name + "-" + id, this);
        this.outbox = new Outbox(channel, limits);
        this.idle = new IdleTimer(channel, ticker, limits.idle(), () -> post(this::tellIfIdle));
    }

    /** Begins; on the event loop while the channel is set up. A balancer may have made it secure already. {@code bugs} hears of failures that no client can cause. */
    void install(ConnectionHandler protocol, boolean implicitTls, boolean isSecured, Consumer<Throwable> bugs) {
        handler = protocol;
        isSecure = implicitTls || isSecured;
        channel.config().setAllowHalfClosure(true);
        channel.pipeline().addLast(new Inbound(protocol, implicitTls, bugs));
        channel.closeFuture().addListener(closed -> {
            isClosing = true;
            idle.stop();
            tasks.execute(() -> {
                endCompression();
                protocol.closed();
            });
        });
    }

    /** Runs {@code last} once the connection is closed and the installed handler has done all its work. */
    void whenEnded(Runnable last) {
        channel.closeFuture().addListener(_ -> tasks.execute(last));
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public InetAddress peer() {
        return stay.peer().address();
    }

    @Override
    public boolean standsFor(InetAddress client) {
        stay.peer().named(client);
        return stay.peer().isAdmitted();
    }

    @Override
    public boolean isSecure() {
        return isSecure;
    }

    @Override
    public boolean isClosing() {
        return isClosing;
    }

    @Override
    public boolean canStartTls() {
        return !isSecure && tls.current().isPresent();
    }

    @Override
    public void send(byte[] bytes) {
        send(ByteBuffer.wrap(bytes));
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (isClosing || !bytes.hasRemaining()) {
            return;
        }
        if (bytes.remaining() >= GATHER_BYTES) {
            flush();
            write(bytes);
            return;
        }
        if (gathered == null) {
            gathered = Unpooled.buffer(bytes.remaining()); // On the heap, so it needs no release.
        }
        if (gathered.writeBytes(bytes.duplicate()).readableBytes() >= GATHER_BYTES) {
            flush();
        }
    }

    @Override
    public void flush() {
        ByteBuf buffer = gathered;
        if (buffer != null) {
            gathered = null;
            write(buffer.nioBuffer());
        }
    }

    private void write(ByteBuffer bytes) {
        if (compression == null) {
            transmit(bytes);
        } else {
            compression.deflate(bytes.duplicate(), piece -> transmit(ByteBuffer.wrap(piece)));
        }
    }

    private void transmit(ByteBuffer bytes) {
        hasAnswered = true;
        if (!isClosing && !outbox.send(bytes)) {
            ClosingLog.closed(id, peer(), "The client is too slow: it does not read what it asked for");
            cut();
        }
    }

    @Override
    public void startTls(byte[] goAhead) {
        if (tls.current().isEmpty()) {
            throw new IllegalStateException("no certificate for STARTTLS");
        }
        flush();
        // The socket is not read meanwhile: the next read happens when the handler has returned.
        channel.writeAndFlush(Unpooled.wrappedBuffer(goAhead))
                .awaitUninterruptibly(limits.slowest().toMillis());
        channel.eventLoop()
                .submit(() -> {
                    isSecure = true;
                    channel.pipeline().addFirst(new CertificateSelector(tls));
                })
                .awaitUninterruptibly(limits.slowest().toMillis());
    }

    @Override
    public void compress(byte[] goAhead) {
        send(goAhead);
        flush();
        compression = new Compression();
    }

    @Override
    public void known() {
        stay.known();
    }

    @Override
    public void loggedIn(AccountId account) {
        stay.loggedIn(account, () -> channel.eventLoop().execute(() -> giveWay(account)));
    }

    private void giveWay(AccountId account) {
        if (channel.isOpen()) {
            ClosingLog.closed(id, peer(), "The node is full: account " + account + " holds the most connections");
            cutBelowTls();
        }
    }

    /** Closes at once. TLS would keep the descriptor, and a handler that sends, for seconds when the client does not read. */
    void cutBelowTls() {
        isClosing = true;
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var _ = first == null ? channel.close() : first.close();
    }

    @Override
    public void rest() {
        if (compression != null) {
            flush();
            compression.rest();
        }
    }

    private void endCompression() {
        if (compression != null) {
            compression.close();
            compression = null;
        }
    }

    private void received(ConnectionHandler protocol, byte[] bytes) {
        if (compression == null) {
            protocol.received(ByteBuffer.wrap(bytes));
            return;
        }
        try {
            compression.inflate(bytes, () -> !isClosing(), protocol::received);
        } catch (DataFormatException garbage) {
            log.debug("connection {} of {} is cut: what it sent is not DEFLATE, {}", id, peer(), garbage.getMessage());
            cut();
        }
    }

    @Override
    public void close() {
        if (isClosing) {
            return;
        }
        flush();
        isClosing = true;
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        cutUnlessItReads();
    }

    @Override
    public void cutAfter(Duration delay, BooleanSupplier isDue) {
        Runnable cut = () -> {
            if (isDue.getAsBoolean()) {
                cut();
            }
        };
        if (channel.isOpen()) {
            var _ = whileOpen(delay, cut);
        }
    }

    /** A slow client may need minutes for the rest of its outbox. */
    private void cutUnlessItReads() {
        int before = outbox.piecesGone();
        after(limits.slowest(), () -> {
            if (outbox.piecesGone() == before) {
                cut();
            } else {
                cutUnlessItReads();
            }
        });
    }

    @Override
    public void idleTimeout(Duration timeout) {
        idle.timeout(timeout);
    }

    @Override
    public void post(Runnable task) {
        tasks.execute(() -> {
            if (!isClosing) {
                task.run();
                flush();
            }
        });
    }

    @Override
    public Runnable after(Duration delay, Runnable task) {
        return whileOpen(
                delay,
                () -> tasks.execute(() -> {
                    if (channel.isOpen()) {
                        task.run();
                        flush();
                    }
                }));
    }

    /** Runs a task on the event loop after a delay. The result cancels it, and so does the end of the connection. */
    private Runnable whileOpen(Duration delay, Runnable task) {
        Future<?> timer = channel.eventLoop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        // A timer holds the whole connection in memory until it is due.
        ChannelFutureListener cancel = _ -> timer.cancel(false);
        channel.closeFuture().addListener(cancel);
        timer.addListener(_ -> channel.closeFuture().removeListener(cancel));
        return () -> timer.cancel(false);
    }

    /** Asks the protocol to say goodbye and closes, after what it is doing. */
    void shutdown() {
        post(() -> turnAway("Shutting down", "this node stops"));
    }

    @Override
    public void turnAway(String reason, String cause) {
        if (handler != null && !isClosing) {
            ClosingLog.closed(id, peer(), reason + " (" + cause + ")");
            handler.shutdown(reason);
        }
        close();
    }

    void awaitClosed(long nanos) {
        channel.closeFuture().awaitUninterruptibly(TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    @Override
    public void cut() {
        isClosing = true;
        var _ = channel.close();
    }

    /** A command that ran meanwhile has ended the silence. */
    private void tellIfIdle() {
        if (handler != null && idle.isIdle()) {
            handler.idledOut();
        }
    }

    /** Hands bytes from the event loop to the serial thread. */
    private final class Inbound extends ChannelInboundHandlerAdapter {
        private final ConnectionHandler protocol;
        private final boolean waitsForTls;
        private final Consumer<Throwable> bugs;
        /** What came with the read under way; owned by the event loop. */
        private final List<Runnable> arrived = new ArrayList<>(1);
        /** Reads that the serial thread has not finished; owned by the event loop. TLS also reads by itself, until a record is whole. */
        private int underWay;

        Inbound(ConnectionHandler protocol, boolean waitsForTls, Consumer<Throwable> bugs) {
            this.protocol = protocol;
            this.waitsForTls = waitsForTls;
            this.bugs = bugs;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            idle.start();
            if (!waitsForTls) {
                post(protocol::opened);
            }
            context.read();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            byte[] bytes;
            try {
                ByteBuf buffer = (ByteBuf) message;
                bytes = new byte[buffer.readableBytes()];
                buffer.readBytes(bytes);
            } finally {
                ReferenceCountUtil.release(message);
            }
            boolean wasSecure = isSecure;
            arrived.add(() -> {
                // What came in clear before TLS began is nobody's word.
                if (wasSecure == isSecure && !isClosing) {
                    NettyConnection.this.received(protocol, bytes);
                    idle.heard(); // A client that waits for its answer is not silent.
                }
            });
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (outbox.isFlooded()) {
                cutBelowTls();
            }
            if (arrived.isEmpty() && underWay > 0) {
                return;
            }
            underWay++;
            List<Runnable> pieces = List.copyOf(arrived);
            arrived.clear();
            tasks.execute(() -> {
                pieces.forEach(Runnable::run);
                protocol.readComplete();
                answerAndRead();
            });
        }

        /** Sends what was gathered and asks for the next bytes; the usual short answer wakes the event loop once for both. */
        private void answerAndRead() {
            ByteBuf answer = gathered;
            if (answer != null && compression == null && outbox.hasRoom()) {
                gathered = null;
                var _ = outbox.add(answer.nioBuffer());
            } else {
                flush();
            }
            boolean isSilent = answer == null && !hasAnswered;
            hasAnswered = false;
            channel.eventLoop().execute(() -> {
                if (isSilent) {
                    acknowledge();
                }
                channel.flush();
                if (--underWay == 0) {
                    channel.read();
                }
            });
        }

        /**
         * A client that sends in small pieces may hold the next one back until this one is acknowledged (RFC 1122 §4.2.3.4), and without an answer nothing
         * carries the acknowledgement. On the event loop, where the channel is closed too.
         */
        private void acknowledge() {
            if (channel.isOpen()) {
                channel.config().setOption(QUICK_ACK, true);
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent completion) {
                if (!completion.isSuccess()) {
                    log.debug("connection {} of {}: no TLS, {}", id, peer(), words(completion.cause()));
                    cut();
                } else if (waitsForTls) {
                    post(protocol::opened);
                }
            } else if (event instanceof SslCloseCompletionEvent end && end.isSuccess()) {
                channel.pipeline().addFirst(new Discard());
                arrived.add(() -> post(NettyConnection.this::close)); // Behind what came with it.
            } else if (event instanceof ChannelInputShutdownEvent) {
                post(NettyConnection.this::close); // The client says no more, but may still read.
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // A DecoderException wraps what a decoder has thrown. Without a cause, it reports bad input.
            Throwable reason = cause instanceof DecoderException ? cause.getCause() : cause;
            if (reason == null || reason instanceof IOException) {
                log.debug("connection {} ends: {}", id, words(reason == null ? cause : reason));
            } else {
                bugs.accept(reason);
            }
            cut();
        }

        /** With the JDK's TLS, Netty quotes all that a client has sent in clear, its password too. */
        private static String words(Throwable failure) {
            return failure instanceof NotSslRecordException ? "it does not speak TLS" : String.valueOf(failure);
        }
    }
}
