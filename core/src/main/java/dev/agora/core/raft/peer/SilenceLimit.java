package dev.agora.core.raft.peer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.timeout.IdleStateEvent;
import org.apache.ratis.thirdparty.io.netty.handler.timeout.IdleStateHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection of another node that brings no byte, not even the answer to a ping, so that its caller opens another. Else the caller waits out TCP's
 * back-off, up to two minutes; gossip does not notice that while small packets pass. gRPC's own timeout of pings closes no connection on which a call is open, and
 * Raft's always are. First in the pipeline; runs on the connection's event loop.
 */
final class SilenceLimit extends IdleStateHandler {
    /** After so long a silence gRPC sends a ping; it allows no shorter time. */
    static final Duration PING_AFTER = Duration.ofSeconds(10);

    private static final Duration LIMIT = PING_AFTER.plusSeconds(4);
    private static final Logger log = LoggerFactory.getLogger(SilenceLimit.class);

    SilenceLimit() {
        super(LIMIT.toSeconds(), 0, 0, TimeUnit.SECONDS);
    }

    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent silence) {
        log.debug(
                "the connection of {} is closed: silent for {}",
                context.channel().remoteAddress(),
                LIMIT);
        var _ = context.close();
    }
}
