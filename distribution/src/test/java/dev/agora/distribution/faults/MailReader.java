package dev.agora.distribution.faults;

import dev.agora.distribution.Imap;
import dev.agora.distribution.ImapRefusal;
import dev.agora.distribution.LedgerMail;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A person who reads mail on any node: flags some of it and deletes some, and tries again until a node confirmed it. One thread runs it; the rest is safe for
 * all threads.
 */
final class MailReader implements Runnable {
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration READ_LIMIT = Duration.ofSeconds(10);
    private static final int DELETED_EACH = 3;

    /** No node can confirm a deletion that an earlier try has done, so the tries must end. */
    private static final int MOST_TRIES = 20;

    private final List<NodeProcess> nodes;
    private final Ledger ledger;
    private final Random random;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Semaphore turn = new Semaphore(1, true);

    MailReader(List<NodeProcess> nodes, Ledger ledger, Random random) {
        this.nodes = nodes;
        this.ledger = ledger;
        this.random = random;
    }

    /** Reads until {@link #end()}. */
    @Override
    public void run() {
        try {
            while (!ended.await(PACE.toMillis(), TimeUnit.MILLISECONDS)) {
                List<LedgerMail> unread = new ArrayList<>(ledger.acknowledged().values());
                unread.removeIf(mail -> ledger.isDeletionBegun(mail.messageId()));
                if (!unread.isEmpty()) {
                    treat(unread.get(random.nextInt(unread.size())), random.nextInt(DELETED_EACH) == 0);
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void treat(LedgerMail mail, boolean deletes) throws InterruptedException {
        if (deletes) {
            ledger.beginDeletion(mail);
        }
        for (int tries = 1; !isConfirmed(mail, deletes); tries++) {
            if (tries == MOST_TRIES || ended.await(PACE.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        }
        if (deletes) {
            ledger.delete(mail);
        } else {
            ledger.flag(mail);
        }
    }

    /** Asks one node for the change. It is not confirmed where the mail is not shown: the node may lag, or an earlier try may have deleted it. */
    private boolean isConfirmed(LedgerMail mail, boolean deletes) throws InterruptedException {
        NodeProcess node = nodes.get(random.nextInt(nodes.size()));
        turn.acquire();
        try (Imap session = new Imap(node, mail.recipient(), READ_LIMIT)) {
            List<Long> uids = session.find(mail.messageId());
            for (long uid : uids) {
                session.command("UID STORE " + uid + " +FLAGS (" + (deletes ? "\\Deleted" : "\\Flagged") + ")");
                if (deletes) {
                    session.command("UID EXPUNGE " + uid);
                }
            }
            return !uids.isEmpty();
        } catch (ImapRefusal refused) {
            if (refused.reply().contains("[AUTHENTICATIONFAILED]")) {
                ledger.denyPassword(mail.recipient(), "node " + node.id() + ": " + refused.reply());
            }
            return false;
        } catch (IOException notKnown) {
            return false;
        } finally {
            turn.release();
        }
    }

    /** Waits for the end of the try that is under way, and begins none until {@link #resume}. */
    void hold() throws InterruptedException {
        turn.acquire();
    }

    void resume() {
        turn.release();
    }

    /** Ends the reading. */
    void end() {
        ended.countDown();
    }
}
