package dev.agora.core.raft.directory;

import java.nio.file.Path;
import java.util.Optional;

/** Why a node builds its replica anew, in words for the operator, until it has joined again and imported the old one. The first cause stands. Safe for all threads. */
public final class DataLoss {
    private Optional<String> words = Optional.empty();

    /** Published to the delivering threads. */
    private volatile Optional<String> dueImport = Optional.empty();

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

    /** Notes why a replica that was set aside still waits for its import; empty when none waits. */
    public void importWaits(Optional<String> reason) {
        dueImport = reason;
    }

    /** Whether an import waits, so that the cluster may lack accounts. */
    public boolean isImportDue() {
        return dueImport.isPresent();
    }

    /** Cause and remedy; empty when nothing is lost. */
    public synchronized Optional<String> words() {
        String keep = isImportDue() ? ". Do not remove aside/ to make room: it is not imported yet" : "";
        return words.map(cause -> cause + keep)
                .or(() -> dueImport.map(reason ->
                        "what this node set aside is not imported yet, so it defers unknown addresses: " + reason));
    }
}
