package dev.agora.core.wire.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import org.junit.jupiter.api.Test;

/** What a socket keeps between two frames. */
final class FrameDecoderTest {
    @Test
    void keepsOnlyTheBeginningOfTheNextFrame() {
        FrameDecoder decoder = new FrameDecoder(100_000);
        EmbeddedChannel codec = new EmbeddedChannel(decoder);
        codec.writeInbound(
                Unpooled.buffer().writeShort(0x81FE).writeShort(60_000).writeZero(4 + 30_000));
        codec.writeInbound(
                Unpooled.buffer().writeZero(30_000).writeShort(0x8181).writeByte(0));

        assertThat(decoder.shrink(codec)).isEqualTo(1);

        codec.writeInbound(Unpooled.buffer().writeZero(3).writeByte('x'));
        assertThat(codec.inboundMessages())
                .last()
                .isInstanceOfSatisfying(
                        TextWebSocketFrame.class,
                        frame -> assertThat(frame.text()).isEqualTo("x"));
        codec.finishAndReleaseAll();
    }
}
