package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.LedgerMail;
import dev.agora.distribution.Lmtp;
import dev.agora.distribution.LmtpRefusal;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A mail server that hands mail to the cluster as Postfix does. Each mail of its queue is tried on one node after another, again after a reply 4xx
 * or a lost connection, until a node answers 250. A reply 5xx is a bounce. Safe for all threads.
 */
final class Mta implements AutoCloseable {
    private static final int QUEUE = 16;
    private static final Duration PACE = Duration.ofMillis(200);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Each so many mails, one is too large to travel in the log. */
    private static final int LARGE_EACH = 40;

    static final int LARGE_CHARACTERS = 80 * 1024;

    /** Each second mail has the size of most real ones, which the store keeps in other files than the short ones. */
    static final int USUAL_CHARACTERS = 5 * 1024;

    private final String name;
    private final List<NodeProcess> nodes;
    private final List<String> recipients;
    private final Ledger ledger;
    private final Semaphore places = new Semaphore(QUEUE, true);
    private final AtomicInteger numbers = new AtomicInteger();
    private final CountDownLatch written = new CountDownLatch(1);
    private final CountDownLatch givenUp = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Starts to send to these accounts, in turn. */
    Mta(String name, List<NodeProcess> nodes, List<String> recipients, Ledger ledger) {
        this.name = name;
        this.nodes = nodes;
        this.recipients = recipients;
        this.ledger = ledger;
        threads.execute(this::write);
    }

    /** Puts one mail after another into the queue while it has room. */
    private void write() {
        try {
            while (!written.await(PACE.toMillis(), TimeUnit.MILLISECONDS)) {
                places.acquire();
                var _ = sendNext().whenComplete((_, _) -> places.release());
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends the next account a mail, and tries the next node first; also while the queue is held. Completes when the mail has left the queue. */
    CompletableFuture<Void> sendNext() {
        int number = numbers.get();
        return send(number % LARGE_EACH == LARGE_EACH - 1 ? LARGE_CHARACTERS : number % 2 * USUAL_CHARACTERS);
    }

    /** The same with so many characters added to the body. */
    CompletableFuture<Void> send(int filler) {
        int number = numbers.getAndIncrement();
        LedgerMail mail = new LedgerMail(name, number, recipients.get(number % recipients.size()), filler);
        ledger.offer(mail);
        return CompletableFuture.runAsync(() -> deliver(mail), threads);
    }

    /** Waits until the queue is empty, and keeps it so until {@link #resume}. */
    void hold() throws InterruptedException {
        Patience.await("the mail server's queue is empty", () -> places.tryAcquire(QUEUE, 1, TimeUnit.MINUTES));
    }

    void resume() {
        places.release(QUEUE);
    }

    private void deliver(LedgerMail mail) {
        Duration pause = FIRST_PAUSE;
        try {
            for (int attempt = mail.number(); !isOver(nodes.get(attempt % nodes.size()), mail, ledger); attempt++) {
                if (givenUp.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
                pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes one try; returns whether the mail leaves the queue. */
    static boolean isOver(NodeProcess node, LedgerMail mail, Ledger ledger) {
        long begun = Ticker.system().nanos();
        try {
            Lmtp.deliver(node, mail);
            ledger.acknowledge(mail, begun);
            return true;
        } catch (LmtpRefusal refused) {
            if (refused.permanent()) {
                ledger.bounce(mail, refused.reply());
            }
            return refused.permanent();
        } catch (IOException lost) {
            return false; // whether the node took the mail is not known: the mail stays in the queue
        }
    }

    /** Gives up what is still in the queue. */
    @Override
    public void close() {
        written.countDown();
        givenUp.countDown();
        threads.shutdownNow();
    }
}
