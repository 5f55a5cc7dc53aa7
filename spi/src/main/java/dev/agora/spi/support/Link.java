package dev.agora.spi.support;

import dev.agora.spi.Reading;
import java.util.List;

/**
 * One connection to the backend, subscribed to the topic. A plug-in implements it for a {@link LinkedCoordinator}. A
 * broken link is never repaired: a new one is dialled.
 *
 * @since 1.2
 */
public interface Link {
    /**
     * Hands a payload to the client. Called by publishers, one at a time and in the order of publication; must not block. The author ends the
     * place when the backend has answered; throwing refuses the payload.
     */
    void send(Window.Place sent);

    /**
     * Looks after the link: probes it, reads, writes, whatever the client needs. Called again and again by the one thread that keeps the link,
     * so it waits between two looks itself, as a rule for less than a second.
     *
     * @return why the link loses or refuses some payloads, such as a limit that is too low, which makes the health {@code Degraded}; empty when
     *     all payloads travel
     * @throws Exception when the link is of no more use; the message of a {@link dev.agora.spi.CoordinatorException} is told as it is
     */
    String tend() throws Exception;

    /**
     * What {@link #tend} would return, as far as it is known when the link has just been dialled. For a link that does not reach all nodes by then: a live
     * switch goes on as soon as the health is {@code Up}. Called once, by the thread that keeps the link; must not block.
     *
     * @since 1.4
     */
    default String firstTrouble() {
        return "";
    }

    /**
     * The {@linkplain dev.agora.spi.Coordinator#remark() remark} while this link is open. Called by any thread; must not block.
     *
     * @since 1.3
     */
    default String remark() {
        return "";
    }

    /**
     * The client's counters and gauges, shown beside {@linkplain LinkedCoordinator#readings() those of every link} while this link is open. Called by
     * any thread; must not block.
     *
     * @since 1.3
     */
    default List<Reading> readings() {
        return List.of();
    }

    /**
     * Ends it within a second. Called by the thread that keeps the link, when it is of no more use; and by any other one, when the coordinator is
     * closed: then it must also end a {@link #tend} that waits, and is called once more when that has returned. A {@link #send} that has been stuck
     * for a second may still be running.
     */
    void close();
}
