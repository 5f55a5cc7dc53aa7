package dev.agora.core.bus;

import dev.agora.core.bus.engine.SendWindow;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.MessageHandler;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the open coordinators: the one in use and, during a live switch, the next or the previous one. The bus receives
 * from all of them, and publishes to the one in use and to the previous one. One thread at a time may open, switch and
 * close, which blocks it; all threads may read.
 */
public final class Backends {
    private static final Logger log = LoggerFactory.getLogger(Backends.class);
    private static final String NONE_BESIDE = "no coordinator is open beside the one in use";

    private final MessageHandler handler;
    private final Runnable onReplaced;
    private final Backend none = new Backend(
            "None", new AbsentCoordinator("no coordinator is in use yet", Instant.EPOCH), () -> {}, new SendWindow());

    /** Published to all threads. */
    private volatile Open open = new Open(none, null, null);

    /** @param onReplaced told when another coordinator is in use */
    Backends(MessageHandler handler, Runnable onReplaced) {
        this.handler = handler;
        this.onReplaced = onReplaced;
    }

    /** The one in use. */
    Backend primary() {
        return open.primary;
    }

    /** Health of the one in use. */
    BusHealth health() {
        Backend present = primary();
        return new BusHealth(
                present.type(),
                present.health(),
                present.coordinator().readings(),
                present.coordinator().remark());
    }

    /** Whether one was put in use since the start. */
    boolean isInUse() {
        return !primary().equals(none);
    }

    /** Where frames go now: the one in use, and the old one while a switch ends. */
    List<Backend> targets() {
        Open now = open;
        return now.old == null ? List.of(now.primary) : List.of(now.primary, now.old.backend);
    }

    /** Puts one in use; the one before is closed. */
    void use(String type, Coordinator coordinator) {
        Backend fresh = Backend.open(type, coordinator, handler);
        Open before = open;
        open = new Open(fresh, before.beside, before.old);
        before.primary.close();
        onReplaced.run();
    }

    /**
     * First step of a live switch: starts another coordinator and subscribes to it beside the one in use. One that was beside before is closed.
     *
     * @param epoch number of the switch
     * @throws CoordinatorException when it cannot be started; nothing has changed then
     */
    public void openBeside(long epoch, String type, Coordinator coordinator) {
        Numbered fresh = new Numbered(epoch, Backend.open(type, coordinator, handler));
        Open before = open;
        open = new Open(before.primary, fresh, before.old);
        log.info("bus: coordinator {} is open beside {}, switch {}", type, before.primary.type(), epoch);
        close(before.beside);
    }

    /** Health of the one beside; down when there is none. */
    public CoordinatorHealth besideHealth() {
        Numbered beside = open.beside;
        return beside == null ? new CoordinatorHealth.Down(NONE_BESIDE, Instant.EPOCH) : beside.backend.health();
    }

    /**
     * Second step: puts the one beside in use. The same sealed frames go to it and to the one before until {@link #closeOld}. Repeating it does nothing.
     *
     * @throws CoordinatorException of kind BUG when none is open beside for that switch
     */
    public void switchTo(long epoch) {
        Open before = open;
        Numbered beside = before.beside;
        if (beside != null && beside.epoch == epoch) {
            open = new Open(beside.backend, null, new Numbered(epoch, before.primary));
            log.info("bus: switch {} from coordinator {} to {}", epoch, before.primary.type(), beside.backend.type());
            close(before.old);
            onReplaced.run();
        } else if (before.old == null || before.old.epoch != epoch) {
            String found =
                    beside == null ? NONE_BESIDE : "beside is " + beside.backend.type() + " of switch " + beside.epoch;
            throw new CoordinatorException(
                    CoordinatorException.Kind.BUG,
                    "NOT_BESIDE",
                    "switch " + epoch + " needs its coordinator open beside; " + found + "; open it first");
        }
    }

    /** Last step, when all nodes have switched: closes the one that the switch replaced. Repeating it does nothing. */
    public void closeOld(long epoch) {
        Open before = open;
        Numbered old = before.old;
        if (old != null && old.epoch == epoch) {
            open = new Open(before.primary, before.beside, null);
            close(old);
            log.info("bus: coordinator {} is closed, switch {} is complete", old.backend.type(), epoch);
        }
    }

    /** Instead of {@link #switchTo}: closes the one beside; without effect when another or none is there. */
    public void dropBeside(long epoch, String why) {
        Open before = open;
        Numbered beside = before.beside;
        if (beside != null && beside.epoch == epoch) {
            open = new Open(before.primary, null, before.old);
            close(beside);
            log.info("bus: coordinator {} of switch {} is dropped: {}", beside.backend.type(), epoch, why);
        }
    }

    /** Closes all; for any thread. */
    void close() {
        Open last = open;
        close(last.beside);
        close(last.old);
        last.primary.close();
    }

    private static void close(@Nullable Numbered numbered) {
        if (numbered != null) {
            numbered.backend.close();
        }
    }

    /** A backend and the number of the switch that it belongs to. */
    private record Numbered(long epoch, Backend backend) {}

    /** An immutable snapshot of the open coordinators. */
    private record Open(
            Backend primary,
            @Nullable Numbered beside,
            @Nullable Numbered old) {}
}
