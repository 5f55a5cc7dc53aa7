package dev.agora.core.raft.peer;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;

/** Bounds the TLS handshakes that are under way on the port between nodes: for each client, and for all. The oldest gives way. Safe for all threads. */
final class Handshakes {
    private static final int MOST_IN_ALL = 4 * PeerTls.MOST_HANDSHAKES;

    /** Of an IPv6 address. One machine may use all that begin alike. */
    private static final int NETWORK_BYTES = 8;

    /** With their clients, the oldest first. */
    private final SequencedMap<Channel, ByteBuffer> underWay = new LinkedHashMap<>();

    /** Counts a handshake, and closes another one when they are too many. */
    synchronized void begin(Channel channel) {
        ByteBuffer client = clientOf(channel);
        underWay.put(channel, client);
        List<Channel> own = underWay.keySet().stream()
                .filter(other -> client.equals(underWay.get(other)))
                .toList();
        if (own.size() > PeerTls.MOST_HANDSHAKES) {
            close(own.getFirst());
        } else if (underWay.size() > MOST_IN_ALL) {
            close(underWay.firstEntry().getKey());
        }
    }

    private void close(Channel channel) {
        end(channel);
        var _ = channel.close();
    }

    /** Idempotent. */
    synchronized void end(Channel channel) {
        underWay.remove(channel);
    }

    private static ByteBuffer clientOf(Channel channel) {
        byte[] address = channel.remoteAddress() instanceof InetSocketAddress peer
                ? peer.getAddress().getAddress()
                : new byte[0];
        return ByteBuffer.wrap(Arrays.copyOf(address, NETWORK_BYTES));
    }
}
