package dev.agora.core.node.admin;

import dev.agora.core.admin.PartChannel;
import dev.agora.core.runtime.Lane;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a transfer in which no file has moved for a long time. A command that is stopped, or hangs on its share, would else hold deleted files on the node's disk
 * and refuse all later backups. Has a lane of its own; safe for all threads.
 */
final class StallWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StallWatch.class);

    private final Lane lane = new Lane("backup-stall");
    private final AtomicBoolean hasMoved = new AtomicBoolean();

    /** Closes {@code client} once nothing has moved for {@code patience}, or up to twice that. */
    StallWatch(PartChannel client, Duration patience) {
        var _ = lane.every(patience, () -> look(client, patience));
    }

    void moved() {
        hasMoved.set(true);
    }

    private void look(PartChannel client, Duration patience) {
        if (!hasMoved.getAndSet(false)) {
            log.warn(
                    "a backup or a restore is ended, for no file has moved in {} minutes: look at its command and its directory",
                    patience.toMinutes());
            try {
                client.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
