package dev.agora.distribution.faults;

import dev.agora.core.runtime.WallClock;
import dev.agora.distribution.Imap;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One user's session in IDLE and event source on one node. They ask for nothing, and connect again when they break. Safe for all threads. */
final class Watcher implements AutoCloseable {
    private static final Duration READ_LIMIT = Duration.ofMinutes(10);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final NodeProcess node;
    private final String account;
    private final Told states;
    private final EventFollower events;
    private final List<String> breaks = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Imap idling;
    private volatile int messages;

    Watcher(NodeProcess node, String account) {
        this.node = node;
        this.account = account;
        states = new Told("its event source");
        events = new EventFollower(List.of(node), 0, account, states);
        Thread.ofVirtual().name("idle-watcher").start(this::idle);
    }

    private void idle() {
        try {
            while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                try (Imap session = new Imap(node, account, READ_LIMIT)) {
                    session.idle();
                    idling = session;
                    messages = session.exists();
                    while (closed.getCount() > 0) {
                        messages = session.nextExists();
                    }
                } catch (IOException broken) {
                    if (idling != null) {
                        breaks.add("the session of " + account + " on node " + node.id() + " broke at "
                                + WallClock.system().instant() + ": " + broken);
                        idling = null;
                    }
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    NodeProcess node() {
        return node;
    }

    String account() {
        return account;
    }

    boolean isIdling() {
        return idling != null;
    }

    /** Whether the session idles and the event source has told of a change. */
    boolean isListening() {
        return isIdling() && states.count() > 0;
    }

    /** Whether the session was told that the inbox has so many messages, and the event source of that state. */
    boolean knows(int inInbox, long state) {
        return isIdling() && messages == inInbox && states.knows(state);
    }

    /** Why each session broke that idled. */
    List<String> breaks() {
        return List.copyOf(breaks);
    }

    /** The states that were told after a newer one. */
    List<String> disorders() {
        return states.problems();
    }

    @Override
    public String toString() {
        return account + " on node " + node.id() + " knows of " + messages + " messages, and " + states;
    }

    @Override
    public void close() throws IOException {
        closed.countDown();
        events.close();
        Imap session = idling;
        if (session != null) {
            session.close();
        }
    }
}
