package dev.agora.core.raft.peer;

import dev.agora.core.rpc.RpcMethods;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.timeout.IdleStateEvent;
import org.apache.ratis.thirdparty.io.netty.handler.timeout.IdleStateHandler;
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

    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent silence) {
        log.debug(
                "the connection with {} is closed: silent for {}",
                context.channel().remoteAddress(),
                RpcMethods.SILENCE_LIMIT);
        var _ = context.close();
    }
}
