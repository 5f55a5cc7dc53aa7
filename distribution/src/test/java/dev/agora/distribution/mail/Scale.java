package dev.agora.distribution.mail;

import java.time.Duration;

/**
 * How long and how much is measured.
 *
 * @param warmUp load of the same kind before anything counts
 * @param measured the time that counts of a throughput
 * @param notices messages of which an idle session is told
 * @param sessions idle sessions
 * @param streams event sources, or IMAP sessions, on one node
 * @param large messages of the large mailbox
 * @param searched messages that are searched
 * @param created mailboxes that are created
 * @param stored messages in the store that is measured by itself, and in the largest mailbox
 * @param idlers sessions that idle while nodes restart
 * @param soak for how long they do
 * @param rest the time for which an idle node is watched
 */
record Scale(
        Duration warmUp,
        Duration measured,
        int notices,
        int sessions,
        int streams,
        int large,
        int searched,
        int created,
        int stored,
        int idlers,
        Duration soak,
        Duration rest) {
    /** What the specification names. */
    static Scale full() {
        return new Scale(
                Duration.ofSeconds(20),
                Duration.ofSeconds(15),
                500,
                2_000,
                20_000,
                50_000,
                10_000,
                500,
                1_000_000,
                1_000,
                Duration.ofMinutes(30),
                Duration.ofSeconds(30));
    }

    /** A trial that shows whether a row works; its figures are those of nodes that are still cold. */
    static Scale brief() {
        return new Scale(
                Duration.ofSeconds(3),
                Duration.ofSeconds(3),
                100,
                200,
                2_000,
                5_000,
                1_000,
                100,
                100_000,
                100,
                Duration.ofMinutes(3),
                Duration.ofSeconds(10));
    }

    /** Messages of a mailbox with attachments. */
    int mixed() {
        return searched / 5;
    }
}
