package dev.agora.distribution.faults;

import dev.agora.distribution.Imap;
import dev.agora.distribution.LedgerMail;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The ledger compared with what one or more nodes show over IMAP.
 *
 * @param lost mail that was acknowledged and is not shown
 * @param duplicated mail that is shown more than once
 * @param changed mail whose bytes are not those that were sent, or that nobody sent
 * @param undone confirmed deletions and flags that no longer hold
 * @param unread nodes that did not let the account be read, with their words
 */
record Audit(Set<String> lost, Set<String> duplicated, Set<String> changed, Set<String> undone, List<String> unread) {
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    /** A delivery puts Return-Path, Delivered-To and a Received line of its own on top (RFC 5321 §4.4); what the sender's MTA sent begins here. */
    private static final String AS_SENT = "Received: from herald.example";

    /** Reads all accounts on all these nodes. */
    static Audit of(Ledger ledger, List<NodeProcess> nodes, List<String> accounts) {
        return of(ledger, ledger.promises(), nodes, accounts);
    }

    /** The same for nodes that owe only what was promised earlier. */
    static Audit of(Ledger ledger, Ledger.Promises owed, List<NodeProcess> nodes, List<String> accounts) {
        Audit found = new Audit(new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new ArrayList<>());
        for (NodeProcess node : nodes) {
            found.read(node, ledger, owed, accounts);
        }
        return found;
    }

    private void read(NodeProcess node, Ledger ledger, Ledger.Promises owed, List<String> accounts) {
        Map<String, Imap.Message> shown = new HashMap<>();
        for (String account : accounts) {
            try (Imap session = new Imap(node, account, READ_LIMIT)) {
                for (Imap.Message message : session.messages()) {
                    if (shown.put(message.messageId(), message) != null) {
                        duplicated.add(message.messageId());
                    }
                }
            } catch (IOException refused) {
                unread.add("node " + node.id() + ": " + refused.getMessage());
                return;
            }
        }
        for (LedgerMail mail : owed.acknowledged().values()) {
            Imap.Message message = shown.get(mail.messageId());
            if (message == null) {
                if (!ledger.isDeletionBegun(mail.messageId())) {
                    lost.add(mail.messageId());
                }
            } else if (owed.deleted().contains(mail.messageId())) {
                undone.add("deletion of " + mail.messageId());
            } else if (owed.flagged().contains(mail.messageId())
                    && !message.flags().contains("\\Flagged")) {
                undone.add("flag of " + mail.messageId());
            } else if (!isAsSent(mail, message)) {
                changed.add(mail.messageId());
            }
        }
        shown.keySet().stream().filter(id -> !ledger.wasOffered(id)).forEach(changed::add);
    }

    private static boolean isAsSent(LedgerMail mail, Imap.Message message) {
        int begin = message.text().indexOf(AS_SENT);
        return begin >= 0 && mail.text().equals(message.text().substring(begin));
    }

    /** Whether all nodes show what was promised. */
    boolean isClean() {
        return unread.isEmpty() && lost.isEmpty() && duplicated.isEmpty() && changed.isEmpty() && undone.isEmpty();
    }

    @Override
    public String toString() {
        return "%d lost %s, %d duplicated %s, %d changed %s, %d undone %s, not read %s"
                .formatted(
                        lost.size(),
                        some(lost),
                        duplicated.size(),
                        some(duplicated),
                        changed.size(),
                        some(changed),
                        undone.size(),
                        some(undone),
                        unread);
    }

    private static List<String> some(Set<String> ids) {
        return ids.stream().sorted().limit(3).toList();
    }
}
