package dev.agora.core.wire.imap.content;

import static dev.agora.core.wire.imap.content.ThreadTree.NONE;

import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.Longs;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.SortedRows;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.wire.imap.command.ThreadAlgorithm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds which messages belong together (RFC 5256 §3). It keeps about 100 octets of a message: message-ids and subjects are only compared for equality, so
 * fingerprints of 64 bits stand for them. Among a million, two different ones are equal in one of 30 million commands. Confined to one command.
 */
public final class Threading {
    private static final long NO_SUBJECT = 0;

    private final ThreadAlgorithm algorithm;
    private final Workspace workspace;
    private final MessageDigest digest = Sha256.begin();
    private final byte[] salt;
    private final ThreadTree tree;
    private final NodeIndex byId;

    /** The date and number of each message, and its node. */
    private final SortedRows dates;

    /** By node, as far as the last message. */
    private final Longs subjects;

    private final BitSet replies = new BitSet();

    /** No messages yet. Fingerprints depend on {@code random}, so that no sender can choose ids that crowd in the hash table. */
    public Threading(ThreadAlgorithm algorithm, Workspace workspace, RandomSource random) {
        this.algorithm = algorithm;
        this.workspace = workspace;
        this.salt = random.bytes(Long.BYTES);
        this.tree = new ThreadTree(workspace);
        this.byId = new NodeIndex(workspace);
        this.dates = new SortedRows(workspace);
        this.subjects = new Longs(workspace);
    }

    /** Takes the next message of the mailbox, by its number or UID. @throws NoRoomException when the workspace is full */
    public void add(long number, SortFields fields) {
        int node = switch (algorithm) {
            case ORDEREDSUBJECT -> tree.add();
            case REFERENCES -> link(fields);
        };
        tree.fill(node, number);
        dates.number(fields.sent().toEpochMilli(), false);
        // The number decides between equal dates, and the lower half of the word is the node.
        dates.end(((number + Integer.MIN_VALUE) << Integer.SIZE) | node);
        while (subjects.size() <= node) {
            subjects.add(NO_SUBJECT);
        }
        subjects.set(node, fields.subject().isEmpty() ? NO_SUBJECT : print(fields.subject()));
        replies.set(node, fields.isReply());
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

    private long print(String text) {
        digest.update(salt);
        return ByteBuffer.wrap(digest.digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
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
    private int link(SortFields fields) {
        int above = NONE;
        for (String reference : fields.references()) {
            int node = nodeOf(reference);
            if (tree.parent(node) == NONE && !tree.mayBeAtOrAbove(node, above)) {
                tree.move(node, above);
            }
            above = node;
        }
        int named = fields.messageId().isEmpty() ? tree.add() : nodeOf(fields.messageId());
        int own = tree.isMissing(named) ? named : tree.add();
        // What the message says itself is truer than what others said of it, also when it names nothing above it.
        tree.move(own, tree.mayBeAtOrAbove(own, above) ? NONE : above);
        return own;
    }

    private int nodeOf(String messageId) {
        long print = print(messageId);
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
            if (subject(root) != NO_SUBJECT && (known == NONE || isBetter(root, known))) {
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
