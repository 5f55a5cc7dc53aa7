package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.runtime.Closing;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The stop of a node. */
class AgoraNodeTest {
    /** The process ends when its shutdown hook returns. */
    @Test
    void letsASignalWaitForACloseThatHasBegun() {
        Closing closing = new Closing();
        AgoraNode node = new AgoraNode(closing);
        Thread hook = Thread.ofPlatform().unstarted(node::close);
        CompletableFuture<Thread.State> meanwhile = new CompletableFuture<>();
        closing.<AutoCloseable>add("store", () -> {
            hook.start();
            meanwhile.complete(await().until(hook::getState, state -> state != Thread.State.RUNNABLE));
        });

        node.close();

        assertThat(meanwhile).isCompletedWithValue(Thread.State.BLOCKED);
    }
}
