package dev.agora.core.wire.imap.content;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node in the tree of a thread: a message with its replies, or a placeholder for a missing message. Threads may be
 * deep: nothing here calls itself. Confined to one command.
 */
public final class ThreadNode {
    private static final Comparator<ThreadNode> BY_DATE =
            Comparator.comparing(ThreadNode::sent).thenComparingLong(ThreadNode::number);

    private final @Nullable Member member;
    private final List<ThreadNode> children = new ArrayList<>();
    private @Nullable ThreadNode parent;

    ThreadNode(@Nullable Member member) {
        this.member = member;
    }

    /** A message to be threaded: its number or UID, and the fields to compare. */
    public record Member(long number, SortFields fields) {}

    /** The message; empty for one that is not there. */
    public Optional<Member> member() {
        return Optional.ofNullable(member);
    }

    /** Those under it, by the date on which they were sent. */
    public List<ThreadNode> children() {
        return children;
    }

    @Nullable
    ThreadNode parent() {
        return parent;
    }

    /** Puts this node under another one, and takes it away from where it was. */
    void moveUnder(@Nullable ThreadNode above) {
        ThreadNode before = parent;
        if (before != null) {
            before.children.remove(this);
        }
        parent = above;
        if (above != null) {
            above.children.add(this);
        }
    }

    boolean isAtOrAbove(ThreadNode other) {
        for (ThreadNode node = other; node != null; node = node.parent) {
            if (node == this) {
                return true;
            }
        }
        return false;
    }

    /** The message itself, or the first one under a missing one. */
    Member first() {
        ThreadNode node = this;
        while (node.member == null) {
            node = node.children.getFirst();
        }
        return node.member;
    }

    private Instant sent() {
        return first().fields().sent();
    }

    private long number() {
        return first().number();
    }

    /** Sorts siblings at every depth, the lowest first, for a missing message counts by the first one under it. */
    static void sort(List<ThreadNode> roots) {
        for (ThreadNode node : parentsFirst(roots).reversed()) {
            node.children.sort(BY_DATE);
        }
        roots.sort(BY_DATE);
    }

    /** All nodes, each after the one above it. */
    static List<ThreadNode> parentsFirst(List<ThreadNode> roots) {
        List<ThreadNode> all = new ArrayList<>();
        Deque<ThreadNode> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            ThreadNode node = open.pop();
            all.add(node);
            node.children.forEach(open::push);
        }
        return all;
    }
}
