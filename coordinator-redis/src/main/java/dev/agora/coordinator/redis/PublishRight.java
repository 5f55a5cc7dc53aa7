package dev.agora.coordinator.redis;

import static dev.agora.coordinator.redis.PayloadCodec.CODEC;

import dev.agora.spi.Payload;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import java.nio.charset.StandardCharsets;

/**
 * Asks whether a user may publish to the topic, and publishes nothing: the server checks the right when it queues a command for a
 * transaction, and the transaction is discarded. Source: Redis documentation, Transactions, "errors inside a transaction".
 *
 * @param step the command
 */
record PublishRight(String step) implements ProtocolKeyword {
    /** Throws the server's refusal when the user may not publish. Returns false when the user may not ask, and so finds out only by publishing. */
    static boolean confirm(StatefulRedisConnection<String, Payload> connection, String topic) {
        RedisCommands<String, Payload> server = connection.sync();
        try {
            server.dispatch(new PublishRight("MULTI"), new StatusOutput<>(CODEC));
        } catch (RedisCommandExecutionException mayNotAsk) {
            return false; // Outside a transaction the next step would publish.
        }
        try {
            CommandArgs<String, Payload> nothing =
                    new CommandArgs<>(CODEC).addKey(topic).addValue(Payload.EMPTY);
            server.dispatch(new PublishRight("PUBLISH"), new StatusOutput<>(CODEC), nothing);
        } catch (RedisCommandExecutionException refused) {
            if (!String.valueOf(refused.getMessage()).startsWith("OOM")) {
                throw refused; // A full server checks the right first. It queues nothing, but still publishes.
            }
        } finally {
            server.dispatch(new PublishRight("DISCARD"), new StatusOutput<>(CODEC));
        }
        return true;
    }

    @Override
    public byte[] getBytes() {
        return step.getBytes(StandardCharsets.US_ASCII);
    }

    /** Another name than the client library's own, which would else hold the commands back until the transaction's end. */
    @Override
    public String toString() {
        return "AGORA_" + step;
    }
}
