package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** How long an outbox waits for its client. */
final class OutboxTest {
    private static final NetLimits LIMITS = NetLimits.standard(Duration.ZERO);

    @Test
    void servesAClientThatReadsOnePieceInEachWait() {
        assertThat(sendsAMegabyte(new SlowLink(Integer.MAX_VALUE))).isTrue();
    }

    @Test
    void givesUpOnAClientThatStopsReading() {
        assertThat(sendsAMegabyte(new SlowLink(5))).isFalse();
    }

    private static boolean sendsAMegabyte(SlowLink link) {
        boolean isSent = new Outbox(link, LIMITS).send(ByteBuffer.allocate(1 << 20));
        link.waiting.forEach(ChannelPromise::trySuccess);
        return isSent;
    }

    /** Is full with four pieces. A wait takes no time, and the client reads one piece in it. */
    private static final class SlowLink extends EmbeddedChannel {
        private final Deque<ChannelPromise> waiting = new ArrayDeque<>();
        private int reads;

        SlowLink(int reads) {
            this.reads = reads;
        }

        @Override
        public boolean isWritable() {
            return waiting.size() < 4;
        }

        @Override
        public ChannelFuture write(Object piece, ChannelPromise written) {
            waiting.add(written);
            return written;
        }

        @Override
        public ChannelPromise newPromise() {
            return new DefaultChannelPromise(this) {
                @Override
                public boolean awaitUninterruptibly(long millis) {
                    if (reads-- > 0) {
                        waiting.remove().trySuccess();
                    }
                    return isDone();
                }
            };
        }
    }
}
