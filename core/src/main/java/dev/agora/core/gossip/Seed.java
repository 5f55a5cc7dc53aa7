package dev.agora.core.gossip;

import dev.agora.core.model.HostPort;
import java.util.List;
import java.util.stream.Stream;

/** One entry of {@code cluster.seed-nodes}; port 0 = not given. */
record Seed(HostPort given) {
    private static final int DEFAULT_GOSSIP_PORT = 1179;
    private static final int DEFAULT_RPC_PORT = 7911;

    /** Where to look: the port given, else our own, the default gossip port and the default RPC port. */
    List<HostPort> candidates(int ownPort) {
        if (given.port() > 0) {
            return List.of(given);
        }
        return Stream.of(ownPort, DEFAULT_GOSSIP_PORT, DEFAULT_RPC_PORT)
                .distinct()
                .map(candidate -> new HostPort(given.host(), candidate))
                .toList();
    }

    /** As the operator wrote it. */
    @Override
    public String toString() {
        return given.port() == 0 ? given.host() : given.toString();
    }
}
