package dev.agora.core.wire.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;

/** Netty's aggregator of WebSocket fragments, which tells what they cost: it keeps a buffer for each, also for one of a single octet. Confined to its connection. */
final class FragmentJoiner extends WebSocketFrameAggregator {
    private static final long FRAGMENT_OCTETS = 256;

    private long fragments;

    FragmentJoiner(int mostOctets) {
        super(mostOctets);
    }

    /** What the fragments of the unfinished text take in memory, beside their contents. */
    long overheadOctets() {
        return fragments * FRAGMENT_OCTETS;
    }

    @Override
    protected void aggregate(WebSocketFrame text, ContinuationWebSocketFrame fragment) {
        fragments = fragment.isFinalFragment() ? 0 : fragments + 1;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        // Netty would throw when a client goes within a text. It releases the half text in any case.
    }
}
