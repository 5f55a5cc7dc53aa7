package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** An index that is behind answers for the messages that it has read so far. */
final class IndexProgressTest extends OnSearchIndex {
    /** The index gets one message for each question, so it is far from the last one when it shows the first. */
    @Test
    void showsItsProgressToASearchThatAsksAgain() {
        node.fill(account, 10 * Portion.SIZE, number -> "Subject: " + number + "\r\n\r\n");
        Semaphore messages = new Semaphore(0);
        Words absent = new Words(Words.Field.TEXT, "absent");
        try (MailSearch slow = new MailSearch(folder.resolve("slow"), node.store, email -> {
            messages.acquireUninterruptibly();
            return node.bodies.readIntact(email);
        })) {
            TextHits hits = await().atMost(Duration.ofSeconds(50))
                    .until(
                            () -> {
                                messages.release();
                                return slow.holding(account, absent, Duration.ZERO);
                            },
                            answer -> !answer.may().test(1));
            messages.release(10 * Portion.SIZE);

            assertThat(hits.isIncomplete()).isTrue();
            assertThat(hits.may().test(10L * Portion.SIZE)).isTrue();
        }
    }
}
