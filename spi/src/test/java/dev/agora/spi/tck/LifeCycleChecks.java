package dev.agora.spi.tck;

import static dev.agora.spi.tck.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.Payload;
import dev.agora.spi.tck.KitMistake.What;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Starting, closing, and everything in the wrong order. */
interface LifeCycleChecks extends KitChecks {
    /** What {@link Coordinator#close} may take. */
    Duration CLOSE_BOUND = Duration.ofSeconds(5);
    /** Enough for a coordinator to begin to connect, and for a server that was paused to take the connection. */
    Duration DIALLING = Duration.ofMillis(500);

    @Test
    default void closingTwiceIsAsClosingOnceAndQuick() {
        Coordinator coordinator = bench().cluster(2).getFirst().coordinator();
        closedInTime(() -> {
            coordinator.close();
            coordinator.close();
        });
        assertThat(coordinator.health()).isInstanceOf(CoordinatorHealth.Down.class);
    }

    @Test
    default void startingTwiceIsABug() {
        Coordinator coordinator = bench().cluster(2).getFirst().coordinator();
        Bench.assertBug(coordinator::start);
        coordinator.close();
        Bench.assertBug(coordinator::start);
    }

    @Test
    default void useBeforeStartAndAfterCloseIsABug() {
        Coordinator coordinator = bench().stranger(1).coordinator();
        assertThat(coordinator.health()).as("before start").isInstanceOf(CoordinatorHealth.Down.class);
        bench().refused(coordinator, bench().pattern(1), Kind.BUG);
        Bench.assertBug(() -> coordinator.subscribe(payload -> {}));
        coordinator.start();
        coordinator.close();
        bench().refused(coordinator, bench().pattern(1), Kind.BUG);
        Bench.assertBug(() -> coordinator.subscribe(payload -> {}));
    }

    @Test
    default void closingACoordinatorThatWasNeverStartedIsAllowed() {
        Coordinator coordinator = bench().stranger(1).coordinator();
        coordinator.close();
        Bench.assertBug(coordinator::start);
    }

    @Test
    default void closingWhilePublishingCompletesEveryStage() {
        Coordinator coordinator = bench().cluster(2).getFirst().coordinator();
        Queue<CompletionStage<Void>> stages = new ConcurrentLinkedQueue<>();
        AtomicBoolean closed = new AtomicBoolean();
        CountDownLatch underWay = new CountDownLatch(500);
        Thread publisher = Thread.ofPlatform().start(() -> {
            while (!closed.get()) {
                stages.add(coordinator.publish(bench().pattern(64)));
                underWay.countDown();
            }
        });
        bench().passed(underWay);
        coordinator.close();
        closed.set(true);
        bench().joined(publisher);
        await("all stages are complete")
                .atMost(bench().patience())
                .until(() -> stages.stream()
                        .allMatch(stage -> stage.toCompletableFuture().isDone()));
        bench().refused(coordinator, bench().pattern(1), Kind.BUG);
    }

    @Test
    default void closingFromWithinAHandlerReturns() {
        List<TckNode> nodes = bench().cluster(2);
        CountDownLatch returned = new CountDownLatch(1);
        Coordinator coordinator = nodes.get(1).coordinator();
        coordinator.subscribe(payload -> {
            coordinator.close();
            returned.countDown();
        });
        await("close returned within the handler").atMost(bench().patience()).until(() -> {
            nodes.getFirst().coordinator().publish(bench().pattern(3));
            return returned.getCount() == 0;
        });
        bench().refused(coordinator, bench().pattern(1), Kind.BUG);
    }

    @Test
    default void closingWhileAHandlerRunsIsBoundedAndNoCallFollows() {
        List<TckNode> nodes = bench().cluster(2);
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        AtomicBoolean closed = new AtomicBoolean();
        AtomicBoolean late = new AtomicBoolean();
        nodes.get(1).coordinator().subscribe(payload -> {
            late.compareAndSet(false, closed.get());
            inside.countDown();
            awaitUninterrupted(release);
        });
        await().atMost(bench().patience()).until(() -> {
            nodes.getFirst().coordinator().publish(bench().pattern(3));
            return inside.getCount() == 0;
        });
        bench().send(nodes.getFirst(), 0, 20, 1);
        closedInTime(nodes.get(1).coordinator()::close);
        closed.set(true);
        release.countDown();
        bench().send(nodes.getFirst(), 0, 20, 1);
        assertThat(late).as("a call that began after close").isFalse();
    }

    @Test
    default void anInterruptedThreadMayPublishAndClose() {
        List<TckNode> nodes = bench().cluster(2);
        Payload payload = bench().pattern(31);
        AtomicReference<CompletionStage<Void>> stage = new AtomicReference<>();
        AtomicBoolean kept = new AtomicBoolean();
        Thread publisher = Thread.ofPlatform().start(() -> {
            Thread.currentThread().interrupt();
            stage.set(nodes.getFirst().coordinator().publish(payload));
            kept.set(Thread.currentThread().isInterrupted());
        });
        bench().joined(publisher);
        assertThat(kept).as("the interrupt flag after publish").isTrue();
        bench().succeeded(stage.get());
        bench().awaitExactly(nodes.get(1), List.of(payload));
        Thread closer = Thread.ofPlatform().start(() -> {
            Thread.currentThread().interrupt();
            nodes.getFirst().coordinator().close();
            kept.set(Thread.currentThread().isInterrupted());
        });
        bench().joined(closer);
        assertThat(kept).as("the interrupt flag after close").isTrue();
        bench().refused(nodes.getFirst().coordinator(), payload, Kind.BUG);
    }

    @Test
    default void closingOneNodeLeavesTheOthersOfTheProcessAlone() {
        List<TckNode> nodes = bench().cluster(Bench.NODES);
        nodes.getFirst().stop();
        bench().send(nodes.get(1), 0, 200, 64);
        bench().awaitLanes(nodes.get(2), 1, 200);
    }

    @Test
    @MendedBy("names that are unique for each instance, where the server tells clients apart by one")
    default void aNodeThatCameBackHearsAndIsHeard() {
        List<TckNode> nodes = bench().cluster(2);
        nodes.get(1).stop();
        nodes.get(1).startAgain();
        bench().awaitMeshAnew(nodes, bench().patience());
        bench().send(nodes.getFirst(), 0, 50, 8);
        bench().awaitLanes(nodes.get(1), 1, 50);
    }

    /** Comes first: a client that a check before it left open would keep its pool of threads, which then seem to have been there always. */
    @Test
    @Order(1)
    @MendedBy("sharedByProcess() of the kit for a fixed pool that your client keeps for the whole process")
    default void startingAndClosingLeavesNoThreadAndNoConnection() throws Exception {
        Left left = new Left(bench().kit());
        startAndClose(bench().scale().cycles());
        left.assertNothing();
    }

    @Test
    @MendedBy(
            "close() of your link: a client that connects in the background may succeed after it was told to stop, and has to end that connection too")
    default void closingWhileItConnectsLeavesNoThreadAndNoConnection() throws Exception {
        KitServer server = bench().kit().server();
        Left left = new Left(bench().kit());
        boolean pauses = !server.isNone();
        if (pauses) {
            server.pause();
        }
        try (TestContext context =
                TestContext.of(1, bench().provider(), bench().kit().settings())) {
            bench().kit().prepare(context);
            Coordinator coordinator = bench().provider().create(context);
            coordinator.start();
            TimeUnit.NANOSECONDS.sleep(DIALLING.toNanos());
            closedInTime(coordinator::close);
        } finally {
            if (pauses) {
                server.resume();
            }
        }
        TimeUnit.NANOSECONDS.sleep(DIALLING.toNanos());
        left.assertNothing();
    }

    @Test
    default void closedCoordinatorsAreForgotten() throws InterruptedException {
        List<WeakReference<Coordinator>> closed = startAndClose(8);
        await("closed coordinators are free to be collected")
                .pollInSameThread()
                .atMost(bench().patience())
                .untilAsserted(() -> {
                    System.gc();
                    assertThat(closed.stream()
                                    .filter(each -> each.get() != null)
                                    .count())
                            .as("closed coordinators of 8 that are still held")
                            .isLessThanOrEqualTo(2);
                });
    }

    @Test
    @MendedBy("dial() and close() of your link, which must close the client also when a step of theirs throws")
    default void refusedAndLostLinksLeaveNoThreadAndNoConnection() throws Exception {
        List<KitMistake> refused = bench().kit().mistakes().stream()
                .filter(mistake -> mistake.what() == What.CREDENTIALS || mistake.what() == What.RIGHTS)
                .toList();
        Left left = new Left(bench().kit());

        refused.forEach(mistake -> Verdict.of(bench(), mistake, List.of()));
        Outage outage = Outage.of(bench());
        outage.cut();
        bench().awaitMeshAnew(outage.nodes(), bench().kit().recovery());
        bench().close();

        left.assertNothing();
    }

    @Test
    @MendedBy("close() of your link, which must not wait for the server to answer a goodbye")
    default void closingIsQuickWhileTheServerIsFrozen() throws Exception {
        Outage outage = Outage.of(bench());

        outage.pause();

        assertTimeoutPreemptively(CLOSE_BOUND, outage.nodes().getFirst()::stop, "close() while the server is frozen");
    }

    /** A node opens a second one for {@code coordinator test} and for a change of settings; one that listens, only after it has closed the first. */
    @Test
    @MendedBy("names that are unique for each instance, where the server tells clients or queues apart by one")
    default void aSecondInstanceOfANodeTakesNothingFromTheFirst() {
        List<TckNode> nodes = bench().cluster(2);
        TckNode sender = nodes.getLast();
        List<TckNode> instances = new ArrayList<>(List.of(nodes.getFirst()));
        if (bench().provider().listens()) {
            nodes.getFirst().stop();
            nodes.getFirst().startAgain();
        } else {
            instances.add(bench().stranger(1));
            instances.getLast().start();
        }
        instances.forEach(each -> bench().awaitMeshAnew(List.of(each, sender), bench().patience()));

        bench().send(sender, 0, 50, 8);

        instances.forEach(each -> bench().awaitLanes(each, 1, 50));
        Bench.others(instances).forEach(TckNode::stop);
        bench().awaitMeshAnew(nodes, bench().patience());
    }

    @Test
    @MendedBy("tend() of your link, which is called again at once and so must wait by itself")
    default void anIdleCoordinatorKeepsNoThreadBusy() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        bench().cluster(2);

        await("a quiet second")
                .pollInSameThread()
                .atMost(bench().patience())
                .untilAsserted(() -> assertThat(busyThreadsBeside(before))
                        .as("threads that keep running")
                        .isEmpty());
    }

    private static List<Thread> busyThreadsBeside(Set<Thread> others) throws InterruptedException {
        Function<Thread, Long> usedNanos =
                thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
        Map<Thread, Long> before = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !others.contains(thread))
                .collect(Collectors.toMap(thread -> thread, usedNanos));
        TimeUnit.SECONDS.sleep(1);
        return before.entrySet().stream()
                .filter(used -> isBusy(used.getKey(), usedNanos.apply(used.getKey()) - used.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** On a crowded machine a thread that spins may get little time, but it always wants some. */
    private static boolean isBusy(Thread thread, long usedNanos) {
        ThreadInfo now = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        boolean wantsTime = now != null && now.getThreadState() == Thread.State.RUNNABLE && !now.isInNative();
        return usedNanos > (wantsTime ? 0 : TimeUnit.MILLISECONDS.toNanos(50));
    }

    private List<WeakReference<Coordinator>> startAndClose(int times) throws InterruptedException {
        List<WeakReference<Coordinator>> closed = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            try (TestContext context =
                    TestContext.of(1, bench().provider(), bench().kit().settings())) {
                bench().kit().prepare(context);
                Coordinator coordinator = bench().provider().create(context);
                coordinator.start();
                coordinator.subscribe(payload -> {});
                bench().succeeded(coordinator.publish(bench().pattern(8)));
                coordinator.close();
                assertThat(context.tasksEndWithin(CLOSE_BOUND))
                        .withFailMessage(
                                "close() left a task on the scheduler or the executor of the context: cancel it")
                        .isTrue();
                closed.add(new WeakReference<>(coordinator));
            }
        }
        return closed;
    }

    private static void closedInTime(Runnable closing) {
        long before = System.nanoTime();
        closing.run();
        assertThat(Duration.ofNanos(System.nanoTime() - before))
                .as("time to close")
                .isLessThan(CLOSE_BOUND);
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        boolean interrupted = false;
        while (true) {
            try {
                if (!latch.await(10, TimeUnit.SECONDS)) {
                    return;
                }
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
