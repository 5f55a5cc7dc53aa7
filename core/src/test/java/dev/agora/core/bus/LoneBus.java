package dev.agora.core.bus;

import dev.agora.core.model.BootId;

/** The bus of a node that has no peers, for tests of other packages. */
public final class LoneBus implements AutoCloseable {
    private final BusNode node = new BusNode(new BusNode.Cluster(), 1, new BootId(1, 1));

    /** It has no coordinator, so what is published waits. */
    public ClusterBus bus() {
        return node.bus;
    }

    @Override
    public void close() {
        node.close();
    }
}
