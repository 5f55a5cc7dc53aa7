package dev.agora.core.wire.imap.content;

import static dev.agora.core.wire.imap.content.ThreadTree.NONE;

import dev.agora.core.mail.index.ThreadIndex;
import dev.agora.core.runtime.Longs;
import dev.agora.core.runtime.SortedRows;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.wire.imap.command.ThreadAlgorithm;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds which messages belong together (RFC 5256 §3), by their {@link Fingerprints}. It keeps about 100 octets of a message. Confined to one command.
 */
public final class Threading {
    private final ThreadAlgorithm algorithm;
    private final Workspace workspace;
    private final ThreadTree tree;
    private final NodeIndex byId;

    /** The date and number of each message, and its node. */
    private final SortedRows dates;

    /** By node, as far as the last message. */
    private final Longs subjects;

    private final BitSet replies = new BitSet();

    /** No messages yet. */
    public Threading(ThreadAlgorithm algorithm, Workspace workspace) {
        this.algorithm = algorithm;
        this.workspace = workspace;
        this.tree = new ThreadTree(workspace);
        this.byId = new NodeIndex(workspace);
        this.dates = new SortedRows(workspace);
        this.subjects = new Longs(workspace);
    }

    /** Takes the next message of the mailbox, by its number or UID. @throws NoRoomException when the workspace is full */
    public void add(long number, ThreadIndex.Entry message) {
        int node = switch (algorithm) {
            case ORDEREDSUBJECT -> tree.add();
            case REFERENCES -> link(message);
        };
        tree.fill(node, number);
        dates.number(message.sentMillis(), false);
        // The number decides between equal dates, and the lower half of the word is the node.
        dates.end(((number + Integer.MIN_VALUE) << Integer.SIZE) | node);
        while (subjects.size() <= node) {
            subjects.add(Fingerprints.NONE);
        }
        subjects.set(node, message.subject());
        replies.set(node, message.isReply());
    }

    /** The threads, the oldest first; to be called once. @throws NoRoomException when the workspace is full */
    public ThreadTree threads() {
        byId.clear();
        int[] messages = dates.order();
        Arrays.setAll(messages, index -> (int) dates.fromEnd(messages[index], 0));
        switch (algorithm) {
            case ORDEREDSUBJECT -> gatherBySubject(messages);
            case REFERENCES -> {
                tree.prune(messages);
                tree.order(messages);
                mergeBySubject();
                tree.prune(messages);
            }
        }
        tree.order(messages);
        return tree;
    }

    private void gatherBySubject(int[] messages) {
        NodeIndex roots = new NodeIndex(workspace);
        for (int message : messages) {
            int root = roots.get(subjects.get(message));
            if (root == NONE) {
                roots.put(subjects.get(message), message);
            }
            tree.move(message, root);
        }
    }

    /** Step 1: the chain of references, then the message under the last of them. */
    private int link(ThreadIndex.Entry message) {
        int above = NONE;
        for (long reference : message.references()) {
            int node = nodeOf(reference);
            if (tree.parent(node) == NONE && !tree.mayBeAtOrAbove(node, above)) {
                tree.move(node, above);
            }
            above = node;
        }
        int named = message.id() == Fingerprints.NONE ? tree.add() : nodeOf(message.id());
        int own = tree.isMissing(named) ? named : tree.add();
        // What the message says itself is truer than what others said of it, also when it names nothing above it.
        tree.move(own, tree.mayBeAtOrAbove(own, above) ? NONE : above);
        return own;
    }

    private int nodeOf(long print) {
        int node = byId.get(print);
        if (node == NONE) {
            node = tree.add();
            byId.put(print, node);
        }
        return node;
    }

    /** Step 5: threads with one base subject are one. */
    private void mergeBySubject() {
        NodeIndex bySubject = new NodeIndex(workspace);
        for (int root = tree.firstChild(NONE); root != NONE; root = tree.nextSibling(root)) {
            int known = bySubject.get(subject(root));
            if (subject(root) != Fingerprints.NONE && (known == NONE || isBetter(root, known))) {
                bySubject.put(subject(root), root);
            }
        }
        for (int root = tree.firstChild(NONE); root != NONE; root = tree.nextSibling(root)) {
            int known = bySubject.get(subject(root));
            if (known != NONE && known != root) {
                bySubject.put(subject(root), join(known, root));
            }
        }
    }

    private long subject(int root) {
        return subjects.get(tree.isMissing(root) ? tree.firstChild(root) : root);
    }

    private boolean isBetter(int other, int known) {
        return (tree.isMissing(other) && !tree.isMissing(known)) || (replies.get(known) && !replies.get(other));
    }

    /** Returns the root of both. A placeholder that comes below another one is pruned afterwards. */
    private int join(int known, int root) {
        if (tree.isMissing(known) || (replies.get(root) && !replies.get(known))) {
            tree.move(root, known);
            return known;
        }
        int both = tree.add();
        tree.move(known, both);
        tree.move(root, both);
        return both;
    }
}
