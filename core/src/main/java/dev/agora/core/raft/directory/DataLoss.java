package dev.agora.core.raft.directory;

import java.nio.file.Path;
import java.util.Optional;

/** Why a node builds its replica anew, in words for the operator, until it has joined again. The first cause stands. Safe for all threads. */
public final class DataLoss {
    private Optional<String> words = Optional.empty();

    /** Published to the delivering threads. */
    private volatile boolean isImportDue;

    /** The node joins a cluster without any data. It is new, or its disk is, unless it {@code knowsItsCluster}. */
    public void noReplica(boolean knowsItsCluster) {
        note(
                knowsItsCluster
                        ? "this node goes on building its replica anew; its log from before this start says why"
                        : "data.path was empty, so this node copies the data of the others; if it had data, check that its disk is mounted");
    }

    /** Data that cannot be trusted was moved to {@code folder}. */
    public void setAside(Path folder, String reason) {
        note("this node builds its replica anew, and keeps the old files in " + folder + ": " + reason
                + "; if they were damaged, look at the device under data.path");
    }

    private synchronized void note(String cause) {
        words = words.or(() -> Optional.of(cause));
    }

    /** The replica is whole again. */
    public synchronized void mended() {
        words = Optional.empty();
    }

    /** Notes whether a replica that was set aside still waits for its import, so that the cluster may lack accounts. */
    public void importIsDue(boolean isDue) {
        isImportDue = isDue;
    }

    /** See {@link #importIsDue}. */
    public boolean isImportDue() {
        return isImportDue;
    }

    /** Cause and remedy; empty when nothing is lost. */
    public synchronized Optional<String> words() {
        return words;
    }
}
