package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A fault whose nodes are prepared for each harm of a {@link Nemesis}. */
interface NemesisFault extends DiskFault {
    @Override
    default boolean isDear() {
        return true;
    }

    /** Proxies lose no packets, and carry no coordinator. */
    @Override
    default Network network(int nodes, Path folder) throws IOException {
        return NamespaceNetwork.create(nodes);
    }

    @Override
    default void prepare(List<NodeProcess> nodes) throws IOException {
        DiskFault.super.prepare(nodes);
        IoErrors.preload(nodes);
        ClockJump.preload(nodes);
        nodes.forEach(node -> node.environment("AGORA_RAFT_DEAD_VOTER_TIMEOUT", "10s"));
    }
}
