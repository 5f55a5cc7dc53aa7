package dev.agora.coordinator.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.CoordinatorHealth.Degraded;
import dev.agora.spi.CoordinatorHealth.Up;
import dev.agora.spi.Payload;
import dev.agora.spi.tck.TestAuthority;
import dev.agora.spi.tck.TestContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Mutual TLS, foreign certificates, restarts, late members and ports in use. */
class ZenohClusterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int MOST_HANDSHAKES_OF_A_SOURCE = 64;
    private static final int BEFORE_ITS_DEADLINE_MILLIS = 8_000;

    private final ZenohProvider provider = new ZenohProvider();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    void membersOfOneAuthorityMeetOverMutualTlsAndAForeignCertificateIsNamed() throws Exception {
        TestAuthority ours = new TestAuthority("ours");
        TestAuthority theirs = new TestAuthority("theirs");
        TestContext one = context(1).useTls(ours.issue("one"));
        TestContext two = context(2).useTls(ours.issue("two"));
        TestContext stranger = context(3).useTls(theirs.issue("stranger"));
        TestContext.introduce(List.of(one, two, stranger));
        Coordinator first = start(one);
        Coordinator second = start(two);
        Coordinator third = start(stranger);
        Queue<Payload> taken = new ConcurrentLinkedQueue<>();
        Queue<Payload> leaked = new ConcurrentLinkedQueue<>();
        second.subscribe(taken::add);
        third.subscribe(leaked::add);
        Payload payload = Payload.copyOf(new byte[] {1, 2, 3});
        await().atMost(PATIENCE).until(() -> {
            first.publish(payload);
            return taken.contains(payload);
        });
        String named = "node 3 at 127.0.0.1 port " + stranger.localAddress().port();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(first.health())
                        .isInstanceOfSatisfying(
                                Degraded.class,
                                degraded -> assertThat(degraded.reason())
                                        .contains(named, "certificate")
                                        .doesNotContain("node 2")));
        assertThat(leaked).isEmpty();
    }

    @Test
    void membersWithNewCertificatesMeetAgainAndShutOutWhoHasTheOldOne() throws Exception {
        TestAuthority before = new TestAuthority("before");
        TestAuthority after = new TestAuthority("after");
        TestContext one = context(1).useTls(before.issue("one"));
        TestContext two = context(2).useTls(before.issue("two"));
        TestContext left = context(3).useTls(before.issue("left"));
        TestContext.introduce(List.of(one, two, left));
        Coordinator first = start(one);
        Coordinator second = start(two);
        start(left);
        awaitHealth(first, Up.class);
        Queue<Payload> taken = new ConcurrentLinkedQueue<>();
        second.subscribe(taken::add);

        one.useTls(after.issue("one"));
        two.useTls(after.issue("two"));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(first.health())
                        .isInstanceOfSatisfying(
                                Degraded.class,
                                degraded -> assertThat(degraded.reason())
                                        .contains("node 3")
                                        .doesNotContain("node 2")));
        Payload payload = Payload.copyOf(new byte[] {4});
        await().atMost(PATIENCE).until(() -> {
            first.publish(payload);
            return taken.contains(payload);
        });
    }

    /** As published, Zenoh pauses for 100 ms after each handshake that fails: a minute for these. */
    @Test
    void takesAMemberInWhileStrangersAbandonHandshakes() throws Exception {
        TestAuthority ours = new TestAuthority("ours");
        TestContext one = context(1).useTls(ours.issue("one"));
        TestContext two = context(2).useTls(ours.issue("two"));
        two.addPeer(one.localAddress());
        start(one);
        Socket oldestSilent = stranger(one);
        for (int silent = 0; silent < MOST_HANDSHAKES_OF_A_SOURCE; silent++) {
            stranger(one);
        }
        for (int abandoned = 0; abandoned < 600; abandoned++) {
            stranger(one).close();
        }

        Coordinator second = start(two);

        oldestSilent.setSoTimeout(BEFORE_ITS_DEADLINE_MILLIS);
        assertThat(oldestSilent.getInputStream().read()).isEqualTo(-1);
        await().atMost(PATIENCE).until(() -> two.reporter().gaps().contains("connected to node 1"));
        awaitHealth(second, Up.class);
    }

    private Socket stranger(TestContext node) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.localAddress().port());
        opened.add(socket);
        return socket;
    }

    @Test
    void aRestartedMemberIsBackAndTheGapIsReported() {
        TestContext one = context(1);
        TestContext two = context(2);
        TestContext.introduce(List.of(one, two));
        Coordinator first = start(one);
        Coordinator second = start(two);
        awaitHealth(first, Up.class);
        second.close();
        awaitHealth(first, Degraded.class);
        await().atMost(PATIENCE).until(() -> one.reporter().gaps().contains("lost the connection to node 2"));

        TestContext again = TestContext.of(two.localAddress(), provider, Map.of());
        opened.add(again);
        again.addPeer(one.localAddress());
        Coordinator third = start(again);
        Queue<Payload> taken = new ConcurrentLinkedQueue<>();
        third.subscribe(taken::add);
        awaitHealth(first, Up.class);
        await().atMost(PATIENCE)
                .until(() -> one.reporter().gaps().stream()
                                .filter("connected to node 2"::equals)
                                .count()
                        == 2);
        first.publish(Payload.EMPTY);
        await().atMost(PATIENCE).until(() -> taken.size() == 1);
    }

    @Test
    void closedByAnInterruptedThreadWhileAMemberIsLostItOpensNothingAnew() throws Exception {
        for (int round = 0; round < 4; round++) {
            TestContext one = context(1);
            TestContext two = context(2);
            TestContext absent = context(3);
            TestContext.introduce(List.of(one, two, absent));
            Coordinator first = start(one);
            Coordinator second = start(two);
            await().atMost(PATIENCE).until(() -> one.reporter().gaps().contains("connected to node 2"));
            second.close();
            Thread.currentThread().interrupt();
            first.close();
            assertThat(Thread.interrupted()).isTrue();

            await().during(Duration.ofMillis(400))
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .untilAsserted(() -> assertFree(one.localAddress().port()));
        }
    }

    @Test
    void anAbsentMemberIsNamedAndConnectsWhenItComes() {
        TestContext one = context(1);
        TestContext two = context(2);
        one.addPeer(two.localAddress());
        Coordinator first = start(one);
        assertThat(first.health())
                .isInstanceOfSatisfying(
                        Degraded.class,
                        degraded -> assertThat(degraded.reason())
                                .contains("node 2 at 127.0.0.1 port "
                                        + two.localAddress().port()));
        start(two);
        awaitHealth(first, Up.class);
    }

    @Test
    void aMemberThatWasNotKnownAtOpenIsReachedByOpeningAnew() {
        TestContext one = context(1);
        TestContext two = context(2);
        Coordinator first = start(one);
        Coordinator second = start(two);
        TestContext.introduce(List.of(one, two));
        awaitHealth(first, Degraded.class);
        awaitHealth(first, Up.class);
        awaitHealth(second, Up.class);
        assertThat(two.reporter().gaps()).anyMatch(gap -> gap.contains("opened anew"));
    }

    @Test
    void aPortInUseIsAConfigErrorThatNamesItAndNoBuildPath() throws IOException {
        TestContext one = context(1);
        try (ServerSocket taken = new ServerSocket(one.localAddress().port(), 1, InetAddress.getLoopbackAddress());
                Coordinator coordinator = provider.create(one)) {
            assertThat(taken.isBound()).isTrue();
            assertThatThrownBy(coordinator::start)
                    .isInstanceOfSatisfying(
                            CoordinatorException.class,
                            e -> assertThat(e.code()).isEqualTo("PORT_IN_USE"))
                    .hasMessageContaining("port " + taken.getLocalPort())
                    .hasMessageNotContaining(".rs");
        }
    }

    private TestContext context(int id) {
        TestContext context = TestContext.of(id, provider, Map.of());
        opened.add(context);
        return context;
    }

    private Coordinator start(TestContext context) {
        Coordinator coordinator = provider.create(context);
        opened.add(coordinator);
        coordinator.start();
        return coordinator;
    }

    private static void awaitHealth(Coordinator coordinator, Class<? extends CoordinatorHealth> wanted) {
        await().atMost(PATIENCE).until(() -> wanted.isInstance(coordinator.health()));
    }

    private static void assertFree(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(socket.getLocalPort()).isEqualTo(port);
        }
    }
}
