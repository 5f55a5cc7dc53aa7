package dev.agora.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.NodeId;
import dev.agora.spi.tck.LogLines;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a node says of calls that it did not answer in time, and what the caller hears. */
class LateCallsTest {
    private static final NodeId TWO = new NodeId(2);
    private static final Duration LONG = Duration.ofSeconds(30);
    private final RpcException late =
            new RpcException(RpcException.Kind.UNKNOWN, "the bus did not answer within 5 s", new TimeoutException());

    private final RpcDispatcher dispatcher = new RpcDispatcher();
    private final LogLines log = new LogLines(RpcDispatcher.class.getName());

    @AfterEach
    void stop() {
        log.close();
        dispatcher.close();
    }

    private final class Answers implements NodeRpc.Handler {
        private volatile RuntimeException failure = late;
        private volatile boolean works;

        @Override
        public byte[] handle(NodeId caller, byte[] request) {
            if (works) {
                return request;
            }
            throw failure;
        }
    }

    private RpcException failure() {
        try {
            dispatcher
                    .dispatch(TWO, "hello", new byte[0])
                    .orTimeout(LONG.toSeconds(), TimeUnit.SECONDS)
                    .join();
            throw new AssertionError("answered");
        } catch (CompletionException failed) {
            return (RpcException) Objects.requireNonNull(failed.getCause());
        }
    }

    /** Seen: the caller waited until its time was up, and nobody said why. */
    @Test
    void aHandlerThatBreaksIsLoggedAndItsCallerHearsOfIt() {
        dispatcher.serve("break", (caller, request) -> {
            throw new NoSuchMethodError("gone");
        });

        assertThat(dispatcher.dispatch(TWO, "break", new byte[0]))
                .failsWithin(LONG)
                .withThrowableThat()
                .withMessageContaining("'break' broke", "gone");
        assertThat(log.all()).singleElement().asString().startsWith("ERROR");
    }

    @Test
    void areSaidOnceWithoutAStackUntilOneIsAnswered() {
        Answers answers = new Answers();
        dispatcher.serve("hello", answers);

        assertThat(failure()).isSameAs(late);
        answers.failure = new CompletionException(new TimeoutException());
        assertThat(failure().kind()).isEqualTo(RpcException.Kind.UNKNOWN);
        assertThat(log.all())
                .singleElement()
                .asString()
                .contains("WARN", "hello", "node 2", "within 5 s")
                .endsWith("until one is"); // A cause would follow.

        answers.works = true;
        assertThat(dispatcher.dispatch(TWO, "hello", new byte[3])).succeedsWithin(LONG);
        answers.works = false;
        assertThat(failure().kind()).isEqualTo(RpcException.Kind.UNKNOWN);

        assertThat(log.all()).hasSize(3).element(1).asString().contains("in time again");
    }

    /** Seen in reading: a call that was given up before its thread began kept its place for ever. */
    @Test
    void callsThatAreGivenUpLeaveTheirPlaces() {
        dispatcher.serve("echo", (_, request) -> request);
        for (int call = 0; call < RpcDispatcher.MAX_RUNNING; call++) {
            dispatcher.dispatch(TWO, "echo", new byte[0]).cancel(true);
        }
        dispatcher.serveAsync("hold", (_, _) -> new CompletableFuture<>());
        AtomicInteger held = new AtomicInteger();

        await().atMost(LONG).untilAsserted(() -> {
            while (!dispatcher.dispatch(TWO, "hold", new byte[0]).isDone()) {
                held.incrementAndGet();
            }
            assertThat(held).hasValue(RpcDispatcher.MAX_RUNNING);
        });
    }

    @Test
    void areThoseWhoseStageTimesOutToo() {
        dispatcher.serveAsync("hello", (_, _) -> CompletableFuture.failedFuture(new TimeoutException()));

        assertThat(failure().kind()).isEqualTo(RpcException.Kind.UNKNOWN);
        assertThat(log.all()).singleElement().asString().contains("WARN", "not answered in time");
    }

    @Test
    void areNoneWhenAHandlerBreaks() {
        Answers answers = new Answers();
        answers.failure = new IllegalStateException("broken");
        dispatcher.serve("hello", answers);

        assertThat(failure().kind()).isEqualTo(RpcException.Kind.FAILED);

        assertThat(log.all()).singleElement().asString().endsWith(": broken");
    }

    @Test
    void refusesAMethodWhileItsHangingCallsHoldTooManyBytes() {
        CompletableFuture<byte[]> disk = new CompletableFuture<>();
        dispatcher.serveAsync("write", (_, _) -> disk);
        dispatcher.serve("echo", (_, request) -> request);
        byte[] chunk = new byte[8 << 20];
        for (long bytes = 0; bytes <= RpcDispatcher.MAX_BYTES; bytes += chunk.length) {
            assertThat(dispatcher.dispatch(TWO, "write", chunk).cancel(true)).isTrue();
        }

        assertThat(dispatcher.dispatch(TWO, "write", chunk)).isCompletedExceptionally();
        assertThat(dispatcher.dispatch(TWO, "echo", chunk)).succeedsWithin(LONG);

        disk.complete(new byte[0]);
        assertThat(dispatcher.dispatch(TWO, "write", chunk)).isCompleted();
    }

    @Test
    void cancelsACallWithoutWaitingForItsDisk() {
        HangingFile file = new HangingFile();
        dispatcher.serve("write", (_, _) -> file.write());
        CompletableFuture<byte[]> call = dispatcher.dispatch(TWO, "write", new byte[0]);
        assertThat(file.begun).succeedsWithin(LONG);

        try {
            assertThat(CompletableFuture.supplyAsync(() -> call.cancel(true))).succeedsWithin(LONG);
            await().atMost(LONG).until(() -> !file.isOpen());
        } finally {
            file.written.complete(new byte[0]);
        }
    }

    /** As with a real file, an interrupt closes it, and that waits for the write. */
    private static final class HangingFile extends AbstractInterruptibleChannel {
        private final CompletableFuture<Void> begun = new CompletableFuture<>();
        private final CompletableFuture<byte[]> written = new CompletableFuture<>();

        byte[] write() {
            begin();
            begun.complete(null);
            return written.join();
        }

        @Override
        protected void implCloseChannel() {
            var _ = written.join();
        }
    }
}
