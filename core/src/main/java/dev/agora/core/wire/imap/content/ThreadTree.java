package dev.agora.core.wire.imap.content;

import dev.agora.core.runtime.Longs;
import dev.agora.core.runtime.Workspace;
import java.util.BitSet;

/**
 * The threads of a mailbox as numbered nodes, each a message or a placeholder for a missing message. Threads may be deep: nothing here calls itself.
 * Confined to one command.
 */
public final class ThreadTree {
    /** No node. The roots of all threads are its children. */
    public static final int NONE = 0;

    /** How far the search for a circle may climb, on average. A sender can make a chain a hundred times as long as the number of its messages. */
    private static final int STEPS_PER_LINK = 200;

    private final Workspace workspace;
    private final Longs numbers;
    private final Longs parents;
    private final BitSet wereParents = new BitSet();
    private int[] firstChildren = new int[0];
    private int[] nextSiblings = new int[0];
    private long steps;

    ThreadTree(Workspace workspace) {
        this.workspace = workspace;
        this.numbers = new Longs(workspace);
        this.parents = new Longs(workspace);
        numbers.add(0);
        parents.add(NONE);
    }

    /** Whether the node stands for a message that is not there. */
    public boolean isMissing(int node) {
        return numbers.get(node) == 0;
    }

    /** The number or UID of a node's message. */
    public long number(int node) {
        return numbers.get(node);
    }

    /** The node above. */
    public int parent(int node) {
        return (int) parents.get(node);
    }

    /** The node below that was sent first, or {@link #NONE}. */
    public int firstChild(int node) {
        return firstChildren[node];
    }

    /** The node with the same parent that was sent next, or {@link #NONE}. */
    public int nextSibling(int node) {
        return nextSiblings[node];
    }

    /** Adds a placeholder, which is a root. */
    int add() {
        numbers.add(0);
        parents.add(NONE);
        return numbers.size() - 1;
    }

    /** Puts a message in the place of a placeholder. */
    void fill(int node, long number) {
        numbers.set(node, number);
    }

    void move(int node, int parent) {
        parents.set(node, parent);
        wereParents.set(parent);
    }

    /** Whether {@code node} is {@code other} or lies above it. Also true when the steps are used up, so that the caller makes no link. */
    boolean mayBeAtOrAbove(int node, int other) {
        steps += STEPS_PER_LINK;
        int lower = other;
        while (wereParents.get(node) && lower != NONE && lower != node) {
            if (steps == 0) {
                return true;
            }
            steps--;
            lower = parent(lower);
        }
        return lower == node;
    }

    /** RFC 5256 §3, step 3: a placeholder gives its place to the messages below it; a root stays when it holds several together. */
    void prune(int[] messages) {
        BitSet withOne = new BitSet();
        BitSet withSeveral = new BitSet();
        for (int message : messages) {
            int parent = lift(message);
            (withOne.get(parent) ? withSeveral : withOne).set(parent);
        }
        for (int message : messages) {
            if (isMissing(parent(message)) && !withSeveral.get(parent(message))) {
                move(message, NONE);
            }
        }
    }

    /** Moves a message, and the placeholders above it, under the next message or root above them, and returns that. */
    private int lift(int message) {
        int top = parent(message);
        while (isMissing(top) && parent(top) != NONE) {
            top = parent(top);
        }
        int node = message;
        while (node != top) {
            int parent = parent(node);
            move(node, top);
            node = parent;
        }
        return top;
    }

    /** Orders the siblings of a pruned tree as {@code messages} are ordered. A placeholder counts by its first child. */
    void order(int[] messages) {
        workspace.take(2L * Integer.BYTES * (numbers.size() - firstChildren.length));
        firstChildren = new int[numbers.size()];
        nextSiblings = new int[numbers.size()];
        for (int index = messages.length - 1; index >= 0; index--) {
            if (parent(messages[index]) != NONE) {
                prepend(messages[index]);
            }
        }
        for (int index = messages.length - 1; index >= 0; index--) {
            int message = messages[index];
            int parent = parent(message);
            if (parent == NONE) {
                prepend(message);
            } else if (isMissing(parent) && firstChild(parent) == message) {
                prepend(parent);
            }
        }
    }

    private void prepend(int node) {
        nextSiblings[node] = firstChildren[parent(node)];
        firstChildren[parent(node)] = node;
    }
}
