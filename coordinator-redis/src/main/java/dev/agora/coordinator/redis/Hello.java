package dev.agora.coordinator.redis;

import dev.agora.spi.Payload;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.output.KeyListOutput;
import io.lettuce.core.protocol.CommandType;
import java.util.List;

/**
 * A server's answer to HELLO.
 *
 * @param mode {@code standalone}, {@code sentinel} or {@code cluster}; empty for a server that is too old to know the command
 * @param isReplica whether it says that it follows a primary
 */
record Hello(String mode, boolean isReplica) {
    /** Asks over an open connection. */
    static Hello of(StatefulRedisConnection<String, Payload> connection) {
        try {
            List<String> answer = connection.sync().dispatch(CommandType.HELLO, new Texts());
            return new Hello(after(answer, "mode"), after(answer, "role").equals("replica"));
        } catch (RedisCommandExecutionException unknown) {
            return new Hello("", false);
        }
    }

    /** Names and values come in turn, in both versions of the protocol. */
    private static String after(List<String> answer, String name) {
        int at = answer.indexOf(name);
        return at < 0 || at + 1 >= answer.size() ? "" : answer.get(at + 1);
    }

    /** Every text of an answer in order, whatever its nesting. */
    private static final class Texts extends KeyListOutput<String, Payload> {
        Texts() {
            super(PayloadCodec.CODEC);
        }

        @Override
        public void set(long number) {
            // only texts are asked for
        }
    }
}
