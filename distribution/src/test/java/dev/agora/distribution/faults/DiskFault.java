package dev.agora.distribution.faults;

import dev.agora.distribution.LoopDisk;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.util.List;

/** A fault for which each node has a small disk of its own. */
interface DiskFault extends Fault {
    /** The disk under a node's data directory. */
    static LoopDisk disk(NodeProcess node) {
        return new LoopDisk(node.data());
    }

    @Override
    default boolean needsOwnCluster() {
        return true;
    }

    @Override
    default void prepare(List<NodeProcess> nodes) throws IOException {
        for (NodeProcess node : nodes) {
            disk(node).create();
        }
    }

    @Override
    default void clean(List<NodeProcess> nodes) throws IOException {
        for (NodeProcess node : nodes) {
            disk(node).unmount();
        }
    }

    @Override
    default String title() {
        return LoopDisk.fileSystem().equals("ext4") ? name() : name() + " on " + LoopDisk.fileSystem();
    }
}
