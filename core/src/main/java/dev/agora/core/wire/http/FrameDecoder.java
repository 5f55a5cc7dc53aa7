package dev.agora.core.wire.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;

/** Netty's decoder of WebSocket frames, whose buffer can shrink. By itself it keeps the size of the largest frame while one octet is unread. Confined to its connection. */
final class FrameDecoder extends WebSocket13FrameDecoder {
    FrameDecoder(int mostOctets) {
        super(WebSocketDecoderConfig.newBuilder()
                .maxFramePayloadLength(mostOctets)
                .expectMaskedFrames(true)
                .allowExtensions(false)
                .build());
        setCumulator(FrameDecoder::cumulate);
    }

    /** Moves what is unread in the decoder of {@code codec} to a buffer of that size, and returns the size. A pooled buffer would not get smaller. */
    int shrink(EmbeddedChannel codec) {
        if (internalBuffer().capacity() > actualReadableBytes() && codec.isOpen()) {
            codec.writeInbound(Unpooled.EMPTY_BUFFER);
        }
        return internalBuffer().capacity();
    }

    private static ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf unread, ByteBuf more) {
        if (more.isReadable()) {
            return MERGE_CUMULATOR.cumulate(allocator, unread, more);
        }
        ByteBuf rest = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(unread));
        unread.release();
        return rest;
    }
}
