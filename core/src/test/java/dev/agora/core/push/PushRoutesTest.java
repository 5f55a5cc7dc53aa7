package dev.agora.core.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.agora.core.crypto.TestKeys;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.store.NoOtherNodes;
import dev.agora.core.wireformat.push.PostAnswer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Posts of node 1, which cannot reach the push service. Node 2 answers no call, and node 3 gets through. */
final class PushRoutesTest implements NodeRpc {
    private static final byte[] FAILURE =
            PostAnswer.newBuilder().setFailure("no way out").build().toByteArray();

    private final AtomicReference<Handler> ofThree = new AtomicReference<>((_, request) -> request);
    private final TestMembers members = new TestMembers(1, 2, 3);
    private PushReceiver receiver;
    private PushClient shut;
    private PushClient open;
    private PushRoutes routes;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        receiver = new PushReceiver(folder);
        shut = client(List.of());
        open = client(List.of("127.0.0.0/8", "::1"));
        routes = new PushRoutes(shut, members, this);
        var _ = new PushRoutes(open, new TestMembers(3), this);
    }

    @AfterEach
    void stop() {
        shut.close();
        open.close();
        receiver.close();
    }

    @Test
    void staysWithTheFirstNodeThatGetsAnAnswer() throws IOException {
        failHere(receiver.url());
        receiver.answerWith(503);

        assertThat(post(receiver.url())).isEqualTo(503);
        assertThat(post(receiver.url())).isBetween(200, 299);
        assertThat(receiver.await(1).json().path("state").asInt()).isEqualTo(7);
    }

    @Test
    void asksNoNodeThatHasDied() {
        failHere(receiver.url());

        members.killOthers();

        failHere(receiver.url());
        assertThat(receiver.count()).isZero();
    }

    @Test
    void triesOneFrontEndBetweenTheReplicas() throws IOException {
        members.addFrontEnds(4, 5, 6, 7);
        failHere(receiver.url());
        ofThree.set((_, _) -> FAILURE);

        assertThatIOException().isThrownBy(() -> post(receiver.url())).withMessageContaining("on node 3");
        assertThatIOException().isThrownBy(() -> post(receiver.url())).withMessageContaining("on node 4");
        failHere(receiver.url());
        assertThatIOException().isThrownBy(() -> post(receiver.url())).withMessageContaining("on node 3");
        assertThatIOException().isThrownBy(() -> post(receiver.url())).withMessageContaining("on node 5");
    }

    @Test
    void boundsThePostsThatANodeMakesForOthers() throws IOException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String url = "https://localhost:" + silent.getLocalPort() + "/";
            failHere(url);

            var posts = Stream.generate(() -> threads.submit(() -> post(url)))
                    .limit(PushRoutes.MOST_FOR_OTHERS + 1L)
                    .toList();

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> posts.stream()
                            .anyMatch(post -> post.state() == Future.State.FAILED
                                    && post.exceptionNow().toString().contains("for other nodes")));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void takesItsOwnFullQueueForNoDeadRoute() throws IOException {
        routes = new PushRoutes(open, members, this);
        ofThree.set((_, _) -> FAILURE);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String url = "https://localhost:" + silent.getLocalPort() + "/";
            var posts = Stream.generate(() -> threads.submit(() -> post(url)))
                    .limit(PushClient.MOST_UNDER_WAY + 1L)
                    .toList();
            await().atMost(Duration.ofMinutes(1)).until(() -> posts.stream().anyMatch(Future::isDone));

            assertThatIOException().isThrownBy(() -> post(url)).isInstanceOf(PushClient.BusyException.class);
        } finally {
            threads.shutdownNow();
        }
    }

    private void failHere(String url) {
        assertThatIOException().isThrownBy(() -> post(url)).withMessageContaining("push.allow");
    }

    private int post(String url) throws IOException {
        var subscription =
                new Subscription("device", url, Optional.empty(), "code", true, Instant.EPOCH, Set.of(), "first");
        return routes.post("anna@example.org", subscription, "{\"state\":7}");
    }

    private PushClient client(List<String> allowed) throws IOException {
        var key = TestKeys.named("a key of the push tests");
        return new PushClient(
                new PushClient.Reach(AddressRanges.parse(allowed), Set::of, Optional.of(receiver.authority())),
                new WebPushKey(() -> key),
                Sources.system());
    }

    /** Node 3 is the last to serve. */
    @Override
    public void serve(String method, Handler handler) {
        ofThree.set(handler);
    }

    @Override
    public CompletionStage<byte[]> call(NodeId node, String method, byte[] request, Duration timeout) {
        if (node.value() > 3) {
            return CompletableFuture.completedFuture(FAILURE);
        }
        return node.value() == 3
                ? CompletableFuture.completedFuture(ofThree.get().handle(new NodeId(1), request))
                : new NoOtherNodes().call(node, method, request, timeout);
    }
}
