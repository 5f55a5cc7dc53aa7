package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** One kind of harm that is done to a cluster of real processes while mail comes in. Holds no state between runs. */
interface Fault {
    /** How it is named on the command line: words parted by hyphens. */
    String name();

    /** How its outcomes are named. */
    default String title() {
        return name();
    }

    /** Does the harm and takes it away again. Returns once nothing stands in the cluster's way any more. */
    void strike(Scene scene) throws Exception;

    /** Number of nodes of its cluster. */
    default int nodes() {
        return 3;
    }

    /** The {@code cluster.replica} of the last nodes of its cluster; the nodes before them vote. */
    default List<String> nonVoters() {
        return List.of();
    }

    /** Makes the network of its cluster, with its files in {@code folder}. */
    default Network network(int nodes, Path folder) throws IOException {
        return Network.create(nodes, folder);
    }

    /** Number of accounts that get mail. */
    default int accounts() {
        return 2;
    }

    /** Whether a run takes more than half a minute, or five nodes: then a full matrix has few runs of it. */
    default boolean isDear() {
        return false;
    }

    /** What a node should say of it: the first log line that fits is put into the table. */
    default Pattern words() {
        return Pattern.compile(" (WARN|ERROR) ");
    }

    /** Prepares the machine before the nodes start; {@link #clean} undoes that. Throws with a remedy when this machine does not permit it. */
    default void prepare(List<NodeProcess> nodes) throws IOException {}

    /** Takes back what {@link #prepare} did, after the nodes have ended. */
    default void clean(List<NodeProcess> nodes) throws IOException {}

    /** Whether its clusters are made for it alone, because it prepares the machine for them. */
    default boolean needsOwnCluster() {
        return strikesAtFirstStart();
    }

    /** Whether the nodes are started by the fault itself, because it strikes while the cluster forms. */
    default boolean strikesAtFirstStart() {
        return false;
    }
}
