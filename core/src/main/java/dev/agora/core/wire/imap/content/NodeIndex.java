package dev.agora.core.wire.imap.content;

import dev.agora.core.runtime.Workspace;
import java.util.Arrays;

/** Finds the node of a thread by the fingerprint of a message-id or a subject: a hash table without objects. Confined to one command. */
final class NodeIndex {
    private static final int SLOT_OCTETS = Long.BYTES + Integer.BYTES;
    private static final int FEWEST_SLOTS = 64;

    private final Workspace workspace;
    private long[] prints = new long[0];
    private int[] nodes = new int[0];
    private int size;

    NodeIndex(Workspace workspace) {
        this.workspace = workspace;
        resize(FEWEST_SLOTS);
    }

    /** The node of a fingerprint; {@link ThreadTree#NONE} when it has none. */
    int get(long print) {
        return nodes[slot(print)];
    }

    void put(long print, int node) {
        int slot = slot(print);
        size += nodes[slot] == ThreadTree.NONE ? 1 : 0;
        prints[slot] = print;
        nodes[slot] = node;
        if (size > nodes.length / 4 * 3) {
            resize(2 * nodes.length);
        }
    }

    /** Forgets all nodes, and lets go of their memory. */
    void clear() {
        Arrays.fill(nodes, ThreadTree.NONE);
        size = 0;
        resize(FEWEST_SLOTS);
    }

    private int slot(long print) {
        int slot = (int) print & (nodes.length - 1);
        while (nodes[slot] != ThreadTree.NONE && prints[slot] != print) {
            slot = (slot + 1) & (nodes.length - 1);
        }
        return slot;
    }

    private void resize(int slots) {
        workspace.take((long) SLOT_OCTETS * slots);
        long[] oldPrints = prints;
        int[] oldNodes = nodes;
        prints = new long[slots];
        nodes = new int[slots];
        for (int old = 0; old < oldNodes.length; old++) {
            if (oldNodes[old] != ThreadTree.NONE) {
                int slot = slot(oldPrints[old]);
                prints[slot] = oldPrints[old];
                nodes[slot] = oldNodes[old];
            }
        }
        workspace.release((long) SLOT_OCTETS * oldNodes.length);
    }
}
