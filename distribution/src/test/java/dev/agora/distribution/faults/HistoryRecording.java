package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.Imap;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.history.HistoryFile;
import dev.agora.distribution.history.LinearizabilityCheck;
import dev.agora.distribution.history.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Clients that change and read a new mailbox on all nodes until this is closed; what they saw must be linearizable. Confined to the test's thread. */
final class HistoryRecording implements AutoCloseable {
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    private final Scene scene;
    private final HistoryClient.Board board;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final long begun = Ticker.system().nanos();

    HistoryRecording(Scene scene, int clients) throws IOException {
        this.scene = scene;
        String mailbox = "history-" + scene.random().nextInt(Integer.MAX_VALUE);
        try (Imap session = new Imap(scene.leader(), ProcessCluster.ADDRESS, READ_LIMIT)) {
            session.command("CREATE " + mailbox);
        }
        board = new HistoryClient.Board(
                scene.nodes(),
                mailbox,
                new ConcurrentLinkedQueue<>(),
                new AtomicInteger(),
                new AtomicInteger(),
                new CountDownLatch(1));
        for (int client = 0; client < clients; client++) {
            threads.execute(new HistoryClient(board, new Random(scene.random().nextLong())));
        }
    }

    /** Ends the clients, writes their history beside the nodes' logs, and checks it. */
    @Override
    public void close() throws IOException {
        board.ended().countDown();
        threads.close();
        List<Operation> history = board.history().stream().map(this::sinceBegin).toList();
        Path file = scene.nodes().getFirst().log().resolveSibling(board.mailbox() + ".jsonl");
        HistoryFile.write(file, history);
        scene.tell(history.size() + " operations in " + file);
        LinearizabilityCheck.violation(history)
                .ifPresent(found -> scene.blame("no order fits the "
                        + found.getValue().size() + " operations on message " + found.getKey() + " in " + file));
    }

    private Operation sinceBegin(Operation each) {
        return new Operation(
                each.client(),
                each.message(),
                each.action(),
                each.invoked() - begun,
                each.returned() == Operation.UNKNOWN ? Operation.UNKNOWN : each.returned() - begun);
    }
}
