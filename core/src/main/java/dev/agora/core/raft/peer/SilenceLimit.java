package dev.agora.core.raft.peer;

import dev.agora.core.rpc.RpcMethods;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.SingleThreadEventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.socket.SocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.timeout.IdleStateEvent;
import org.apache.ratis.thirdparty.io.netty.handler.timeout.IdleStateHandler;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection between two nodes that brings no byte, not even a ping or its answer, so that the caller opens another. Else the caller waits for TCP: up
 * to two minutes after a cut, and a quarter of an hour when a firewall has forgotten the connection. Gossip notices neither while its datagrams pass. Both ends
 * have one, because the close of one end may not reach the other. First in the pipeline; runs on the connection's event loop (ADR 96).
 */
final class SilenceLimit extends IdleStateHandler {
    private static final Logger log = LoggerFactory.getLogger(SilenceLimit.class);

    SilenceLimit() {
        super(RpcMethods.SILENCE_LIMIT.toSeconds(), 0, 0, TimeUnit.SECONDS);
    }

    /**
     * Puts a limit on the connection that Ratis is opening on this event loop. Ratis lets nobody configure its connections; it only asks us for a TLS engine, and
     * the connection is then the one that has none yet.
     */
    static void addToDialled() {
        if (ThreadExecutorMap.currentExecutor() instanceof SingleThreadEventLoop loop) {
            loop.registeredChannelsIterator().forEachRemaining(channel -> {
                if (channel instanceof SocketChannel
                        && channel.isActive()
                        && channel.parent() == null
                        && channel.pipeline().get(SslHandler.class) == null) {
                    channel.pipeline().addFirst(new SilenceLimit());
                }
            });
        }
    }

    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent silence) {
        log.debug(
                "the connection with {} is closed: silent for {}",
                context.channel().remoteAddress(),
                RpcMethods.SILENCE_LIMIT);
        var _ = context.close();
    }
}
