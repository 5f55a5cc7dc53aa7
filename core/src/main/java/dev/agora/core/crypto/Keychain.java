package dev.agora.core.crypto;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster keys of a running node. Whoever seals, opens, issues or trusts asks here each time, so that the keys change while the node runs. One change at a
 * time, under its own lock; safe for all threads.
 */
public final class Keychain {
    private static final Logger log = LoggerFactory.getLogger(Keychain.class);

    private final Keeper keeper;
    private final List<Consumer<KeyRing>> listeners = new CopyOnWriteArrayList<>();
    private volatile KeyRing ring; // Published to all.

    /** Makes a ring last over restarts. */
    @FunctionalInterface
    public interface Keeper {
        /** Returns once it is on disk. */
        void keep(KeyRing ring) throws IOException;

        /** Whether a ring was on disk, and somebody has removed it. */
        default boolean hasLost() throws IOException {
            return false;
        }
    }

    /** Begins with {@code ring}; each other one is given to {@code keeper} before it holds. */
    public Keychain(KeyRing ring, Keeper keeper) {
        this.ring = ring;
        this.keeper = keeper;
    }

    /** The keys at this moment. */
    public KeyRing ring() {
        return ring;
    }

    /** Calls {@code listener} after each change, one after another, on the thread of the change. */
    public void listen(Consumer<KeyRing> listener) {
        listeners.add(listener);
    }

    /** Changes the keys; blocks for the disk. @throws IOException when they cannot be stored, and stay as they were */
    public synchronized void change(UnaryOperator<KeyRing> step) throws IOException {
        KeyRing next = step.apply(ring);
        if (!next.equals(ring)) {
            keeper.keep(next);
            hold(next);
        }
    }

    /** Changes the keys as other nodes have changed theirs; does not block. Holds also when it cannot be stored: who stays behind is cut off. */
    public void follow(UnaryOperator<KeyRing> step) {
        if (!step.apply(ring).equals(ring)) {
            Thread.ofVirtual().name("cluster-keys").start(() -> catchUp(step));
        }
    }

    /** As {@link #follow}, and returns when the change holds. Blocks for the disk. */
    public synchronized void catchUp(UnaryOperator<KeyRing> step) {
        KeyRing next = step.apply(ring);
        if (next.equals(ring)) {
            return;
        }
        try {
            keeper.keep(next);
        } catch (IOException failed) {
            log.warn(
                    "the cluster keys changed, and that cannot be stored; after a restart the others tell again: {}",
                    failed.toString());
        }
        hold(next);
    }

    /** Stores the keys again if their keeper has lost them. Else a restart would go back to the key of the settings, even a removed one. Blocks for the disk. */
    public synchronized void keepAgainIfLost() throws IOException {
        if (keeper.hasLost()) {
            keeper.keep(ring);
            log.warn("the file of the cluster keys was removed while the node ran, and is written again");
        }
    }

    private void hold(KeyRing next) {
        ring = next;
        log.info(
                "cluster key {} is in use; accepted: {}",
                next.primary().fingerprint(),
                next.all().stream().map(key -> key.fingerprint().toString()).collect(Collectors.joining(", ")));
        listeners.forEach(listener -> listener.accept(next));
    }
}
