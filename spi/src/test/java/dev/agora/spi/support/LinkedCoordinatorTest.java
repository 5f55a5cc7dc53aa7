package dev.agora.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.CoordinatorHealth.Degraded;
import dev.agora.spi.CoordinatorHealth.Down;
import dev.agora.spi.CoordinatorHealth.Up;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.tck.InMemoryProvider;
import dev.agora.spi.tck.TestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Keeping a link whatever the client does. */
class LinkedCoordinatorTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final TestContext context = TestContext.of(1, new InMemoryProvider(), Map.of());
    private final Queue<Throwable> onDial = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<Object> onTend = new LinkedBlockingQueue<>();
    private volatile Runnable onSend = () -> {};
    private volatile String firstTrouble = "";
    private final List<Loop> links = new ArrayList<>();
    private final LinkedCoordinator coordinator = new LinkedCoordinator(
            context,
            "loop at home",
            CoordinatorCapabilities.atMostOnce(),
            new LinkedCoordinator.Bounds(16, 16),
            this::dial);

    @AfterEach
    void close() {
        coordinator.close();
        context.close();
    }

    private Link dial(Inboxes arriving, Window underWay) throws Exception {
        Throwable failure = onDial.poll();
        if (failure != null) {
            LinkedCoordinatorTest.<Exception>sneak(failure);
        }
        Loop link = new Loop(arriving);
        links.add(link);
        return link;
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void sneak(Throwable any) throws T {
        throw (T) any;
    }

    /** Hands each payload back; does what the test says when it is tended. */
    private final class Loop implements Link {
        private final Inboxes arriving;
        private final CountDownLatch closed = new CountDownLatch(1);

        Loop(Inboxes arriving) {
            this.arriving = arriving;
        }

        @Override
        public String firstTrouble() {
            return firstTrouble;
        }

        @Override
        public String remark() {
            return "the loop is longer than asked";
        }

        @Override
        public List<Reading> readings() {
            return List.of(Reading.gauge("loop_metres", 3));
        }

        @Override
        public void send(Window.Place sent) {
            onSend.run();
            arriving.offer(sent.payload());
            sent.taken();
        }

        @Override
        public String tend() throws Exception {
            Object next = onTend.take();
            if (next instanceof Throwable failure) {
                LinkedCoordinatorTest.<Exception>sneak(failure);
            }
            return next.toString();
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }

    private void awaitHealth(Class<? extends CoordinatorHealth> wanted) {
        await().atMost(LIMIT).until(() -> wanted.isInstance(coordinator.health()));
    }

    @Test
    void survivesWhateverIsThrownAndReportsEachGap() {
        List<Throwable> all = List.of(
                CoordinatorException.passing("LOST", "the loop is cut"),
                new StackOverflowError("deep"),
                new java.io.IOException("checked"),
                new IllegalStateException("state"));
        coordinator.start();
        onDial.add(new NoClassDefFoundError(
                "org/example/Client")); // After the first link: each failure in a row doubles the pause.
        for (Throwable each : all) {
            int gaps = context.reporter().gaps().size();
            onTend.add(each);

            await().atMost(LIMIT).until(() -> context.reporter().gaps().size() > gaps);
            awaitHealth(Up.class);
            assertThat(coordinator.publish(Payload.EMPTY)).isCompleted();
        }
        assertThat(context.reporter().gaps())
                .hasSize(all.size())
                .first()
                .asString()
                .startsWith("connected to loop at home");
        assertThat(links).hasSize(all.size() + 1);
        assertThat(links.getFirst().closed.getCount()).isZero();
    }

    @Test
    void namesWhatBeganAGapAlthoughDialsFailedAfterIt() {
        coordinator.start();
        onDial.add(CoordinatorException.passing("ABSENT", "nobody at home"));

        onTend.add(CoordinatorException.passing("LOST", "the loop is cut"));

        await().atMost(LIMIT).until(() -> !context.reporter().gaps().isEmpty());
        assertThat(context.reporter().gaps()).singleElement().asString().endsWith("before, the loop is cut");
    }

    @Test
    void startsWithoutItsBackendAndHeals() {
        onDial.add(CoordinatorException.passing("ABSENT", "nobody at home"));

        coordinator.start();

        awaitHealth(Up.class);
        assertThat(context.reporter().healths())
                .first()
                .isInstanceOfSatisfying(
                        Down.class, down -> assertThat(down.reason()).isEqualTo("nobody at home"));
    }

    @Test
    void reportsAGapWhenTheFirstDialOutlastsTheStart() {
        CountDownLatch answered = new CountDownLatch(1);
        Dialler slow = new Dialler() {
            @Override
            public Link dial(Inboxes arriving, Window underWay) throws InterruptedException {
                answered.await();
                return new Loop(arriving);
            }

            @Override
            public Duration patience() {
                return Duration.ofMillis(1);
            }
        };
        try (LinkedCoordinator late = new LinkedCoordinator(
                context, "loop", CoordinatorCapabilities.atMostOnce(), new LinkedCoordinator.Bounds(1, 1), slow)) {
            late.start();
            assertThat(late.health()).isInstanceOf(Down.class);

            answered.countDown();

            await().atMost(LIMIT).until(() -> !context.reporter().gaps().isEmpty());
            assertThat(context.reporter().gaps()).singleElement().asString().contains("after the start");
            assertThat(late.health()).isInstanceOf(Up.class);
        }
    }

    @Test
    void failsAStartThatOnlyTheOperatorOrABetterJarCanMend() {
        onDial.add(CoordinatorException.config("NO_RIGHT", "grant it"));
        assertThatThrownBy(coordinator::start).hasMessage("grant it");

        onDial.add(new NoClassDefFoundError("org/example/Client"));
        LinkedCoordinator torn = new LinkedCoordinator(
                context, "loop", CoordinatorCapabilities.atMostOnce(), new LinkedCoordinator.Bounds(1, 1), this::dial);
        assertThatThrownBy(torn::start).isInstanceOf(NoClassDefFoundError.class);
        assertThat(links).isEmpty();
    }

    @Test
    void givesUpWhenTheBackendIsGoneForGood() {
        coordinator.start();
        onTend.add(new CoordinatorException(Kind.PERMANENT, "OVER", "it was shut down for ever"));

        awaitHealth(Down.class);

        assertThat(coordinator.publish(Payload.EMPTY)).isCompletedExceptionally();
        assertThat(links).hasSize(1);
    }

    @Test
    void isDegradedWhileTheLinkRefusesSomePayloads() {
        coordinator.start();
        onTend.add("raise the limit");
        awaitHealth(Degraded.class);
        onTend.add("");
        awaitHealth(Up.class);
    }

    @Test
    void isNotUpBeforeALinkThatOpenedInTroubleIsRidOfIt() {
        firstTrouble = "no peer yet";

        coordinator.start();

        assertThat(coordinator.health()).isInstanceOf(Degraded.class);
        onTend.add("");
        awaitHealth(Up.class);
    }

    @Test
    void staysUpWithTheRemarkOfTheOpenLink() {
        assertThat(coordinator.remark()).isEmpty();

        coordinator.start();

        assertThat(coordinator.remark()).isEqualTo("the loop is longer than asked");
        assertThat(coordinator.health()).isInstanceOf(Up.class);
    }

    @Test
    void countsLinksDialsAndWhatAHandlerMisses() {
        onDial.add(CoordinatorException.passing("ABSENT", "nobody at home"));
        coordinator.start();
        awaitHealth(Up.class);
        Semaphore gate = new Semaphore(0);
        coordinator.subscribe(_ -> gate.acquireUninterruptibly());
        assertThat(coordinator.publish(Payload.EMPTY)).isCompleted();
        await().atMost(LIMIT).until(gate::hasQueuedThreads);

        for (int i = 0; i < 20; i++) {
            assertThat(coordinator.publish(Payload.EMPTY)).isCompleted();
        }
        List<Reading> readings = coordinator.readings();
        gate.release(21);

        assertThat(readings)
                .containsExactly(
                        Reading.counter("opened_links", 1),
                        Reading.counter("failed_dials", 1),
                        Reading.counter("dropped_payloads", 4),
                        Reading.gauge("unanswered_payloads", 0),
                        Reading.gauge("waiting_payloads", 16),
                        Reading.gauge("loop_metres", 3));
    }

    @Test
    void givesReadingsWhileTheClientIsStuckInASend() throws InterruptedException {
        Semaphore gate = new Semaphore(0);
        onSend = gate::acquireUninterruptibly;
        coordinator.start();
        Thread publisher = Thread.ofVirtual().start(() -> coordinator.publish(Payload.EMPTY));
        await().atMost(LIMIT).until(gate::hasQueuedThreads);

        try {
            await().atMost(LIMIT).until(() -> coordinator.readings().contains(Reading.gauge("unanswered_payloads", 1)));
        } finally {
            gate.release();
        }
        assertThat(publisher.join(LIMIT)).isTrue();
    }

    @Test
    void closesALostLinkWhoseSendIsStuck() throws InterruptedException {
        coordinator.start();
        CountDownLatch closed = links.getFirst().closed;
        Semaphore gate = new Semaphore(0);
        onSend = gate::acquireUninterruptibly;
        Thread publisher = Thread.ofVirtual().start(() -> coordinator.publish(Payload.EMPTY));
        await().atMost(LIMIT).until(gate::hasQueuedThreads);

        onTend.add(CoordinatorException.passing("LOST", "the loop is silent"));

        try {
            await().atMost(LIMIT).until(() -> closed.getCount() == 0);
        } finally {
            gate.release();
        }
        assertThat(publisher.join(LIMIT)).isTrue();
    }

    @Test
    void takesACheckedExceptionForAnOutage() {
        onDial.add(new java.net.ConnectException("Connection refused"));

        coordinator.start();

        assertThat(context.reporter().healths())
                .first()
                .asString()
                .contains("Connection refused")
                .doesNotContain("fault of the program");
    }

    @Test
    void closesAlthoughItsLinkThrows() {
        Link rude = new Link() {
            @Override
            public void send(Window.Place sent) {}

            @Override
            public String tend() throws InterruptedException {
                return onTend.take().toString();
            }

            @Override
            public void close() {
                throw new IllegalStateException("not connected");
            }
        };
        LinkedCoordinator made = new LinkedCoordinator(
                context,
                "loop",
                CoordinatorCapabilities.atMostOnce(),
                new LinkedCoordinator.Bounds(1, 1),
                (_, _) -> rude);
        made.start();

        made.close();

        assertThat(made.health()).isInstanceOf(Down.class);
    }
}
