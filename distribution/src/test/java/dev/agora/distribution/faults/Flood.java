package dev.agora.distribution.faults;

import dev.agora.distribution.LedgerMail;
import dev.agora.distribution.NodeProcess;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Sends mail to each node as fast as it is taken, up to some heaps' worth. Whatever a node keeps for each mail during a fault then ends it. The mail has its own account and
 * ledger. Safe for all threads.
 */
final class Flood implements AutoCloseable {
    static final String ACCOUNT = "flood@agora.example";

    /** What a node gets in the least memory that the guide allows. */
    static final String HEAP = "-Xmx128m";

    static final int DISK_MEBIBYTES = 3072;

    /** The audit holds all of it in memory. */
    private static final int MOST_MAILS = 5_000;

    private static final int CONNECTIONS_OF_NODE = 8;
    private static final int IN_LOG_CHARACTERS = 60_000;
    private static final int LARGE_CHARACTERS = 300_000;
    private static final int LARGE_EACH = 4;
    private static final long PAUSE_MILLIS = 500;

    private final Ledger ledger = new Ledger();
    private final AtomicInteger numbers = new AtomicInteger();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Begins to send. */
    Flood(List<NodeProcess> nodes) {
        for (NodeProcess node : nodes) {
            IntStream.range(0, CONNECTIONS_OF_NODE).forEach(_ -> threads.execute(() -> sendTo(node)));
        }
    }

    Ledger ledger() {
        return ledger;
    }

    private void sendTo(NodeProcess node) {
        try {
            for (int number = numbers.getAndIncrement();
                    number < MOST_MAILS && ended.getCount() > 0;
                    number = numbers.getAndIncrement()) {
                LedgerMail mail = new LedgerMail(
                        "flood", number, ACCOUNT, number % LARGE_EACH == 0 ? LARGE_CHARACTERS : IN_LOG_CHARACTERS);
                ledger.offer(mail);
                while (!Mta.isOver(node, mail, ledger)) {
                    if (ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                        return;
                    }
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Gives up the mail that is under way. */
    @Override
    public void close() {
        ended.countDown();
        threads.shutdownNow();
    }
}
