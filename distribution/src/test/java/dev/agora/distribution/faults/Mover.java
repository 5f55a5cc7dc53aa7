package dev.agora.distribution.faults;

import dev.agora.distribution.Imap;
import dev.agora.distribution.LedgerMail;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client that moves the same messages to and fro between two new mailboxes, on any node. They are too many for one entry of the log, so a fault can strike in the
 * middle of a move. Their number must stay the same. Called by the test's thread, and moves on one of its own. Source: the bank test of Jepsen.
 */
final class Mover implements AutoCloseable {
    private static final int MESSAGES = 1024;
    private static final Duration PACE = Duration.ofSeconds(2);
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    private final Scene scene;
    private final Random random;
    private final List<String> mailboxes;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger moves = new AtomicInteger();

    Mover(Scene scene) throws IOException {
        this.scene = scene;
        random = new Random(scene.random().nextLong());
        String name = "moved-" + random.nextInt(Integer.MAX_VALUE);
        mailboxes = List.of(name, name + "/back");
        try (Imap session = new Imap(scene.leader(), ProcessCluster.ADDRESS, READ_LIMIT)) {
            session.command("CREATE " + mailboxes.getLast());
            session.append(name, new LedgerMail(name, 0, ProcessCluster.ADDRESS, 0).text());
            session.command("SELECT " + name);
            for (int messages = 1; messages < MESSAGES; messages *= 2) {
                session.command("COPY 1:* " + name);
            }
        }
        var _ = thread.scheduleWithFixedDelay(
                () -> moves.addAndGet(isMoved() ? 1 : 0), 0, PACE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean isMoved() {
        NodeProcess node = scene.nodes().get(random.nextInt(scene.nodes().size()));
        try (Imap session = new Imap(node, ProcessCluster.ADDRESS, READ_LIMIT)) {
            session.command("SELECT " + mailboxes.get(moves.get() % 2));
            session.command("UID MOVE 1:* " + mailboxes.get(1 - moves.get() % 2));
            return true;
        } catch (IOException unconfirmed) {
            return false;
        }
    }

    /** Stops moving, and waits until the messages add up: a move may still go on by itself. */
    @Override
    public void close() {
        thread.close();
        Patience.await(mailboxes + " hold " + MESSAGES + " messages after " + moves + " moves", this::addUp);
    }

    private boolean addUp() {
        try (Imap session = new Imap(scene.leader(), ProcessCluster.ADDRESS, READ_LIMIT)) {
            session.command("EXAMINE " + mailboxes.getFirst());
            int first = session.exists();
            session.command("EXAMINE " + mailboxes.getLast());
            return first + session.exists() == MESSAGES;
        } catch (IOException notNow) {
            return false;
        }
    }
}
