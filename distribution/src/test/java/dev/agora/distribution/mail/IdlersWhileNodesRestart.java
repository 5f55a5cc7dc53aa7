package dev.agora.distribution.mail;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Collectors;

/**
 * For half an hour: mail programs that idle on three nodes, 50 messages a second, and one node after another restarted. Each program must be told of each message, and of
 * none twice, and nodes must not grow.
 */
final class IdlersWhileNodesRestart implements Row {
    private static final int NODES = 3;
    private static final int ACCOUNTS = 100;
    private static final int SENDERS = 10;
    private static final int PER_SECOND = 50;
    private static final int BYTES = 2 * 1024;
    private static final int RESTARTS = 6;
    private static final int SAMPLES = 6;
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final double MEGABYTE = 1e6;

    private final Ticker ticker = Ticker.system();
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicIntegerArray delivered = new AtomicIntegerArray(ACCOUNTS);
    private final Queue<String> problems = new ConcurrentLinkedQueue<>();

    @Override
    public String name() {
        return "soak";
    }

    @Override
    public boolean isNamedOnly() {
        return true;
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        List<NodeProcess> nodes = stage.agora(NODES);
        ProcessCluster cluster = new ProcessCluster(nodes);
        List<Door> doors = nodes.stream().map(Stage::door).toList();
        List<Idler> idlers = new ArrayList<>();
        for (int account = 0; account < ACCOUNTS; account++) {
            cluster.addAccount(address(account));
        }
        for (int session = 0; session < stage.scale().idlers(); session++) {
            idlers.add(new Idler(doors, session, address(session % ACCOUNTS), problems));
        }
        Times told = new Times();
        List<Memory> memory = harm(stage, cluster, doors, idlers, told);
        for (int account = 0; account < ACCOUNTS; account++) {
            awaitTold(stage, idlers, account);
        }
        for (int session = 0; session < idlers.size(); session++) {
            int all = delivered.get(session % ACCOUNTS);
            if (idlers.get(session).told() > all) {
                problems.add(address(session % ACCOUNTS) + " has "
                        + idlers.get(session).told() + " messages of " + all);
            }
            idlers.get(session).close();
        }
        problems.stream().limit(SENDERS).forEach(problem -> System.err.println("mail: soak: " + problem));
        return figures(stage, told, memory);
    }

    /** Restarts one node after another while mail comes in; returns the memory of the largest node in each part between restarts. */
    private List<Memory> harm(Stage stage, ProcessCluster cluster, List<Door> doors, List<Idler> idlers, Times told)
            throws Exception {
        List<Memory> memory = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> senders = new ArrayList<>();
            for (int sender = 0; sender < SENDERS; sender++) {
                int first = sender;
                senders.add(threads.submit(() -> send(stage, doors, first)));
            }
            try {
                for (int part = 0; part <= RESTARTS; part++) {
                    memory.add(watchWithMemory(stage, cluster.nodes(), idlers, told));
                    if (part < RESTARTS) {
                        NodeProcess node = cluster.nodes().get(part % NODES);
                        node.stop();
                        node.start();
                        cluster.awaitCaughtUp(node);
                    }
                }
            } finally {
                isOver.set(true);
            }
            for (Future<?> sender : senders) {
                sender.get();
            }
        }
        return memory;
    }

    private List<Figure> figures(Stage stage, Times told, List<Memory> memory) {
        int mails = 0;
        for (int account = 0; account < ACCOUNTS; account++) {
            mails += delivered.get(account);
        }
        String what = stage.scale().idlers() + " idle sessions on three nodes, one restarted " + RESTARTS + " times in "
                + stage.scale().soak().toMinutes() + " minutes: ";
        return List.of(
                Figure.of(what + "messages acknowledged", "", Double.NaN, mails, Bar.NONE),
                Figure.of(
                        what + "sessions not told of a message, or twice",
                        "",
                        Double.NaN,
                        problems.size(),
                        Bar.atMost(problems.size(), 0, "")),
                Figure.of(
                        what + "longest time until all sessions knew what was acknowledged",
                        "ms",
                        Double.NaN,
                        told.at(1),
                        Bar.NONE),
                growth(
                        what + "a node's living objects",
                        memory.stream().map(Memory::living).toList()),
                growth(
                        what + "with all outside of its heap",
                        memory.stream().map(Memory::all).toList()));
    }

    /** The last of some megabytes, which may be a fifth more than after the first restart. */
    private static Figure growth(String what, List<Double> series) {
        String all =
                series.stream().map(Figure::number).collect(Collectors.joining(", ", "in the course of it ", " MB"));
        return new Figure(
                what + ", at the end",
                "MB",
                Double.NaN,
                series.getLast(),
                Bar.atMost(series.getLast(), series.get(1) * 1.2, "MB"),
                all);
    }

    private static String address(int account) {
        return "idler" + account + "@agora.example";
    }

    /** Delivers at a steady pace, each message until a node has taken it, as an MTA does. */
    private Void send(Stage stage, List<Door> doors, int first) throws InterruptedException {
        Duration pace = Duration.ofSeconds(1).multipliedBy(SENDERS).dividedBy(PER_SECOND);
        long begun = ticker.nanos();
        for (int number = 0; !isOver.get(); number++) {
            int account = (first + number * SENDERS) % ACCOUNTS;
            String letter = stage.letters().next(address(account), BYTES);
            for (int node = first; !isTaken(doors.get(node % NODES), address(account), letter); node++) {
                stage.pass(POLL);
            }
            delivered.incrementAndGet(account);
            stage.pass(Duration.ofNanos(Math.max(0, begun + (number + 1) * pace.toNanos() - ticker.nanos())));
        }
        return null;
    }

    private static boolean isTaken(Door node, String address, String letter) {
        try (LmtpSession session = new LmtpSession(node)) {
            session.deliver(address, letter);
            return true;
        } catch (IOException away) {
            return false; // It restarts, or its answer was lost: the same message is stored once.
        }
    }

    /** Takes the time, again and again, until all sessions of an account know what was acknowledged. */
    private void watch(Stage stage, List<Idler> idlers, Times told) throws InterruptedException {
        Duration part = stage.scale().soak().dividedBy((RESTARTS + 1) * SAMPLES);
        long begun = ticker.nanos();
        for (int look = 0; ticker.nanos() - begun < part.toNanos(); look++) {
            told.add(awaitTold(stage, idlers, look % ACCOUNTS));
            stage.pass(POLL);
        }
    }

    private long awaitTold(Stage stage, List<Idler> idlers, int account) throws InterruptedException {
        int all = delivered.get(account);
        long begun = ticker.nanos();
        for (int session = account; session < idlers.size(); session += ACCOUNTS) {
            while (idlers.get(session).told() < all) {
                if (ticker.nanos() - begun > LIMIT.toNanos()) {
                    problems.add("a session of " + address(account) + " knows "
                            + idlers.get(session).told() + " of " + all + " messages after " + LIMIT);
                    return ticker.nanos() - begun;
                }
                stage.pass(POLL);
            }
        }
        return ticker.nanos() - begun;
    }

    /** Watches until the next restart. Buffers of the index and the log fill and empty meanwhile, so each node counts with its least sample. */
    private Memory watchWithMemory(Stage stage, List<NodeProcess> nodes, List<Idler> idlers, Times told)
            throws IOException, InterruptedException {
        Map<NodeProcess, Memory> least = new HashMap<>();
        for (int sample = 0; sample < SAMPLES; sample++) {
            watch(stage, idlers, told);
            for (NodeProcess node : nodes) {
                least.merge(node, Memory.of(node), (one, other) -> one.with(other, Math::min));
            }
        }
        return least.values().stream()
                .reduce((one, other) -> one.with(other, Math::max))
                .orElseThrow();
    }

    /** In megabytes. */
    private record Memory(double living, double all) {
        static Memory of(NodeProcess node) throws IOException {
            JavaMemory memory = new JavaMemory(node.pid());
            long living = memory.living();
            return new Memory(living / MEGABYTE, (living + memory.outsideOfHeap()) / MEGABYTE);
        }

        Memory with(Memory other, DoubleBinaryOperator choice) {
            return new Memory(choice.applyAsDouble(living, other.living), choice.applyAsDouble(all, other.all));
        }
    }
}
