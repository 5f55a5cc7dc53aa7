package dev.agora.core.admin.web;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminSink;
import dev.agora.core.admin.AdminStream;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.jmap.call.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams cluster events to a browser as server-sent events. One that reads too slowly is dropped, and comes again by
 * itself.
 */
final class EventFeed implements AdminSink {
    private static final Logger log = LoggerFactory.getLogger(EventFeed.class);
    private static final int MOST_WAITING = 1000;
    /** The reader's rights are checked as often. */
    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(1);

    private final HttpExchange exchange;
    private final BooleanSupplier mayRead;
    private final AtomicInteger waiting = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);

    private EventFeed(HttpExchange exchange, BooleanSupplier mayRead) {
        this.exchange = exchange;
        this.mayRead = mayRead;
    }

    /** Answers a request with a stream that ends when the browser goes, or may read no more. */
    static void begin(HttpExchange exchange, AdminStream tail, BooleanSupplier mayRead) {
        EventFeed feed = new EventFeed(exchange, mayRead);
        exchange.onOver(feed.closed::countDown);
        exchange.begin(200, AdminReplies.fields(HttpExchange.EVENT_STREAM), OptionalLong.empty());
        feed.signOfLife();
        Thread.ofVirtual().name("admin-events").start(() -> feed.follow(tail));
    }

    private void follow(AdminStream tail) {
        try {
            var _ = tail.stream(Json.object(), this);
        } catch (AdminException refused) {
            log.warn("the events cannot be followed: {}", refused.reason());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        exchange.post(exchange::end);
    }

    private void signOfLife() {
        if (exchange.isEnded() || !mayRead.getAsBoolean()) {
            closed.countDown();
            return;
        }
        write(":\n\n");
        var _ = exchange.after(SIGN_OF_LIFE, this::signOfLife);
    }

    @Override
    public boolean send(JsonNode item) {
        if (closed.getCount() == 0) {
            return false;
        }
        if (waiting.incrementAndGet() > MOST_WAITING) {
            closed.countDown();
            return false;
        }
        exchange.post(() -> {
            write("data: " + new String(Json.write(item), StandardCharsets.UTF_8) + "\n\n");
            waiting.decrementAndGet();
        });
        return true;
    }

    private void write(String text) {
        exchange.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void awaitClosed() throws InterruptedException {
        closed.await();
    }
}
