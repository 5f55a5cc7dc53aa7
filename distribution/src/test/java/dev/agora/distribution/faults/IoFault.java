package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.util.List;

/** A fault that makes calls on files fail or wait. Its nodes start with the library of {@link IoErrors} under them. */
interface IoFault extends Fault {
    @Override
    default boolean needsOwnCluster() {
        return true;
    }

    @Override
    default void prepare(List<NodeProcess> nodes) throws IOException {
        IoErrors.preload(nodes);
    }
}
