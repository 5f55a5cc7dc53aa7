package dev.agora.core.wire.imap.encode;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.StorageUse;
import dev.agora.core.model.Ids;
import dev.agora.core.model.UidSet;
import dev.agora.core.wire.imap.command.Page;
import dev.agora.core.wire.imap.command.SearchReturn;
import dev.agora.core.wire.imap.command.StatusItem;
import dev.agora.core.wire.imap.content.ThreadTree;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;

/** Writes the responses of LIST, STATUS and SEARCH (RFC 9051 §7.3). Confined to its connection. */
public final class MailboxWriter {
    private static final int KIBIBYTE = 1024;

    private final ImapWriter out;

    /** Writes to {@code out}. */
    public MailboxWriter(ImapWriter out) {
        this.out = out;
    }

    /** A LIST line, {@code * LIST (attributes) "/" name}. */
    public void list(Collection<String> attributes, String name) {
        named("LIST", attributes, name).end();
    }

    /** A LIST line of a mailbox that is listed for its subscribed children too (RFC 9051 §6.3.9.6). */
    public void listWithSubscribedChildren(Collection<String> attributes, String name) {
        named("LIST", attributes, name).raw(" (\"CHILDINFO\" (\"SUBSCRIBED\"))").end();
    }

    /** A LIST line of a mailbox that had another name (RFC 5465 §5.4), or that the client spelled otherwise (RFC 9051 §6.3.9.7). */
    public void renamed(Collection<String> attributes, String name, String before) {
        named("LIST", attributes, name)
                .raw(" (\"OLDNAME\" (")
                .mailbox(before)
                .raw("))")
                .end();
    }

    /** An LSUB line. */
    public void lsub(Collection<String> attributes, String name) {
        named("LSUB", attributes, name).end();
    }

    /** The answer to a LIST of the empty pattern: the separator. */
    public void separator() {
        named("LIST", List.of("\\Noselect"), "").end();
    }

    private ImapWriter named(String word, Collection<String> attributes, String name) {
        return out.raw("* " + word + " ")
                .flags(attributes)
                .raw(" \"" + MailService.SEPARATOR + "\" ")
                .mailbox(name);
    }

    /**
     * A STATUS line.
     *
     * @param recent messages with {@code \Recent}
     * @param deletedOctets size of the messages with {@code \Deleted}
     * @param appendLimit largest message in octets
     */
    public void status(MailboxInfo mailbox, List<StatusItem> items, long recent, long deletedOctets, long appendLimit) {
        out.raw("* STATUS ").mailbox(mailbox.name()).raw(" ");
        out.list(items, item -> out.raw(item.word() + " " + value(item, mailbox, recent, deletedOctets, appendLimit)));
        out.end();
    }

    private static String value(
            StatusItem item, MailboxInfo mailbox, long recent, long deletedOctets, long appendLimit) {
        return switch (item) {
            case MESSAGES -> Long.toString(mailbox.messages());
            case RECENT -> Long.toString(recent);
            case UIDNEXT -> Long.toString(mailbox.uidNext());
            case UIDVALIDITY -> Long.toString(mailbox.uidValidity());
            case UNSEEN -> Long.toString(mailbox.unseen());
            case DELETED -> Long.toString(mailbox.deleted());
            case DELETED_STORAGE -> Long.toString(deletedOctets);
            case SIZE -> Long.toString(mailbox.octets());
            // RFC 7162 §7: a mod-sequence is at least 1.
            case HIGHESTMODSEQ ->
                Long.toString(Math.max(1, mailbox.highestModSeq().value()));
            case MAILBOXID -> "(" + Ids.of(mailbox.id()) + ")";
            case APPENDLIMIT -> Long.toString(appendLimit);
        };
    }

    /** A SEARCH line; with the highest MODSEQ of the messages when the search asked by MODSEQ. */
    public void search(UidSet numbers, OptionalLong highestModSeq) {
        out.raw("* SEARCH");
        numbers.iterator().forEachRemaining((long number) -> out.raw(" ").number(number));
        highestModSeq.ifPresent(modSeq -> out.raw(" (MODSEQ " + modSeq + ")"));
        out.end();
    }

    /** The one quota root of a mailbox, or none when the account has no limit: a QUOTA line must name a resource (RFC 9208 §7). */
    public void quotaRoot(String mailbox, StorageUse use) {
        out.raw("* QUOTAROOT ")
                .mailbox(mailbox)
                .raw(use.quota().isPresent() ? " \"\"" : "")
                .end();
        quota(use);
    }

    /** What is taken and may be taken, in units of 1024 octets (RFC 9208 §5.1); nothing without a limit. */
    public void quota(StorageUse use) {
        long taken = Math.ceilDiv(use.octets(), KIBIBYTE);
        use.quota().ifPresent(most -> out.untagged("QUOTA \"\" (STORAGE " + taken + " " + most / KIBIBYTE + ")"));
    }

    /** A SORT line, in the order found; with the highest MODSEQ of the messages when the search asked by MODSEQ. */
    public void sort(LongStream numbers, OptionalLong highestModSeq) {
        out.raw("* SORT");
        numbers.forEachOrdered(number -> out.raw(" ").number(number));
        highestModSeq.ifPresent(modSeq -> out.raw(" (MODSEQ " + modSeq + ")"));
        out.end();
    }

    /** A THREAD line: one answer follows its message, several stand in parentheses (RFC 5256 §4). */
    public void threads(ThreadTree tree) {
        int node = tree.firstChild(ThreadTree.NONE);
        out.raw(node == ThreadTree.NONE ? "* THREAD" : "* THREAD ");
        while (node != ThreadTree.NONE) {
            int child = tree.firstChild(node);
            out.raw(isInParentheses(tree, node) ? "(" : "");
            if (!tree.isMissing(node)) {
                out.number(tree.number(node)).raw(child == ThreadTree.NONE ? "" : " ");
            }
            node = child == ThreadTree.NONE ? leave(tree, node) : child;
        }
        out.end();
    }

    /** Ends a leaf, and each node above it that has no further children; returns the node that comes next. */
    private int leave(ThreadTree tree, int leaf) {
        for (int node = leaf; node != ThreadTree.NONE; node = tree.parent(node)) {
            out.raw(isInParentheses(tree, node) ? ")" : "");
            if (tree.nextSibling(node) != ThreadTree.NONE) {
                return tree.nextSibling(node);
            }
        }
        return ThreadTree.NONE;
    }

    private static boolean isInParentheses(ThreadTree tree, int node) {
        int parent = tree.parent(node);
        return parent == ThreadTree.NONE || tree.nextSibling(tree.firstChild(parent)) != ThreadTree.NONE;
    }

    /**
     * An ESEARCH line (RFC 9051 §7.3.4); of {@code numbers} what was asked for.
     *
     * @param uid whether they are UIDs
     * @param page which of them PARTIAL asked for
     */
    public void esearch(
            String tag,
            boolean uid,
            Set<SearchReturn> returns,
            Optional<Page> page,
            UidSet numbers,
            OptionalLong highestModSeq) {
        out.raw("* ESEARCH (TAG ").string(tag).raw(uid ? ") UID" : ")");
        boolean isEmpty = numbers.isEmpty();
        if (!isEmpty && returns.contains(SearchReturn.MIN)) {
            out.raw(" MIN ").number(numbers.first());
        }
        if (!isEmpty && returns.contains(SearchReturn.MAX)) {
            out.raw(" MAX ").number(numbers.last());
        }
        if (!isEmpty && returns.contains(SearchReturn.ALL)) {
            out.raw(" ALL ").set(numbers);
        }
        if (page.isPresent()) {
            UidSet some = page.get().of(numbers);
            out.raw(" PARTIAL (" + page.get() + (some.isEmpty() ? " NIL" : " "))
                    .set(some)
                    .raw(")");
        }
        if (returns.contains(SearchReturn.COUNT)) {
            out.raw(" COUNT ").number(numbers.size());
        }
        if (!isEmpty) {
            highestModSeq.ifPresent(modSeq -> out.raw(" MODSEQ " + modSeq));
        }
        out.end();
    }
}
