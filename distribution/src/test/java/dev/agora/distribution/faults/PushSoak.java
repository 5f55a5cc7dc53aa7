package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.push.PushReceiver;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.BrokerProcess;
import dev.agora.distribution.Jmap;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Clients that are to hear of mail for a long time: {@code [MINUTES]}. Event sources and push subscriptions on all nodes, mail all the while, a node killed
 * each five minutes, the coordinator changed each three. Exits with 1 when one was not told of a state, or of an older one after a newer one.
 */
public final class PushSoak {
    private static final int MINUTES = 30;
    private static final int MINUTES_BETWEEN_KILLS = 5;
    private static final int MINUTES_BETWEEN_SWITCHES = 3;
    private static final Duration AWAY = Duration.ofSeconds(10);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final List<String> ACCOUNTS = List.of(ProcessCluster.ADDRESS, "second@agora.example");

    private final Ticker ticker = Ticker.system();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ProcessCluster cluster;
    private final BrokerProcess broker;
    private final PushReceiver receiver;
    private final Map<String, List<Told>> listeners = new HashMap<>();
    private final Map<String, Told> posted = new HashMap<>();
    private final List<EventFollower> followers = new ArrayList<>();
    private final List<Duration> delays = new ArrayList<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private int postsRead;
    private int kills;
    private int switches;

    private PushSoak(ProcessCluster cluster, BrokerProcess broker, PushReceiver receiver) {
        this.cluster = cluster;
        this.broker = broker;
        this.receiver = receiver;
    }

    /** Runs it and prints what came out. */
    public static void main(String[] arguments) throws Exception {
        int minutes = arguments.length == 0 ? MINUTES : Integer.parseInt(arguments[0]);
        Path folder = Files.createTempDirectory("agora-soak-");
        say("data and logs are in " + folder);
        boolean isKept;
        try (PushReceiver receiver = new PushReceiver(folder);
                BrokerProcess broker = BrokerProcess.start("nats", folder);
                ProcessCluster cluster = ProcessCluster.start(
                        folder, "", List.of("--push.allow=127.0.0.0/8;::1", "--push.trust=" + receiver.authority()))) {
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "soak-end"));
            isKept = new PushSoak(cluster, broker, receiver).run(Duration.ofMinutes(minutes));
        }
        System.exit(isKept ? 0 : 1);
    }

    private boolean run(Duration time) throws Exception {
        cluster.addAccount(ACCOUNTS.getLast());
        for (String account : ACCOUNTS) {
            listen(account);
        }
        Ledger ledger = new Ledger();
        try (Mta _ = new Mta("soak", cluster.nodes(), ACCOUNTS, ledger)) {
            Thread harm = Thread.ofVirtual().name("soak-harm").start(this::harm);
            long begun = ticker.nanos();
            for (int look = 0; ticker.nanos() - begun < time.toNanos(); look++) {
                compare(look);
            }
            ended.countDown();
            harm.join();
        }
        compare(0);
        followers.forEach(EventFollower::close);
        listeners.values().forEach(each -> each.forEach(told -> problems.addAll(told.problems())));
        tell(ledger);
        return problems.isEmpty();
    }

    /** An event source and a push subscription on each node. */
    private void listen(String account) throws IOException, InterruptedException {
        List<Told> hearing = new ArrayList<>();
        for (NodeProcess node : cluster.nodes()) {
            cluster.awaitCaughtUp(node);
            Told stream = new Told("event source of " + account + " on node " + node.id());
            followers.add(new EventFollower(cluster.nodes(), node.id() - 1, account, stream));
            hearing.add(stream);
            String place = "/" + node.id() + "/" + account;
            Told posts = new Told("push subscription of " + account + " made on node " + node.id());
            try (Jmap client = new Jmap(node, account)) {
                client.subscribe(receiver.url() + place, receiver::await);
            }
            posted.put("/post" + place, posts);
            hearing.add(posts);
        }
        listeners.put(account, hearing);
    }

    /** Reads a state on any node, and waits until each listener knows it or a newer one. */
    private void compare(int look) throws InterruptedException {
        String account = ACCOUNTS.get(look % ACCOUNTS.size());
        NodeProcess node = cluster.nodes().get(look % cluster.nodes().size());
        long state;
        try (Jmap client = new Jmap(node, account)) {
            JsonNode answer = client.call("Email/get", "\"ids\":[]");
            state = answer.path("state").asLong();
        } catch (IOException away) {
            ended.await(1, TimeUnit.SECONDS); // The node was killed, or the cluster elects a leader.
            return;
        }
        List<Told> hearing = listeners.getOrDefault(account, List.of());
        long read = ticker.nanos();
        try {
            Awaitility.await()
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL)
                    .until(() -> {
                        hearPosts();
                        return hearing.stream().allMatch(told -> told.knows(state));
                    });
            delays.add(Duration.ofNanos(ticker.nanos() - read));
        } catch (ConditionTimeoutException late) {
            hearing.stream()
                    .filter(told -> !told.knows(state))
                    .forEach(told -> problems.add(told + " was not told of state " + state + " within " + LIMIT));
        }
    }

    private void hearPosts() {
        List<PushReceiver.Post> posts = receiver.posts();
        while (postsRead < posts.size()) {
            PushReceiver.Post post = posts.get(postsRead++);
            Told told = posted.get(post.path());
            if (told != null) {
                told.take(post.json());
            }
        }
    }

    private void harm() {
        try {
            for (int minute = 1; !ended.await(1, TimeUnit.MINUTES); minute++) {
                if (minute % MINUTES_BETWEEN_SWITCHES == 1) {
                    changeCoordinator();
                }
                if (minute % MINUTES_BETWEEN_KILLS == 2) {
                    NodeProcess victim =
                            cluster.nodes().get(kills++ % cluster.nodes().size());
                    say("node " + victim.id() + " is killed");
                    victim.kill();
                    ended.await(AWAY.toSeconds(), TimeUnit.SECONDS);
                    victim.start();
                    cluster.awaitCaughtUp(victim);
                }
            }
        } catch (IOException | Patience.Exhausted failed) {
            problems.add("no more harm was done after " + kills + " kills: " + failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void changeCoordinator() throws IOException {
        boolean toBroker = switches++ % 2 == 0;
        say(cluster.node(1)
                .run(
                        "coordinator",
                        "set",
                        "--type=" + (toBroker ? "Nats" : "Default"),
                        toBroker ? "--field=addresses=127.0.0.1:" + broker.port() : "--json"));
    }

    private void tell(Ledger ledger) {
        delays.sort(null);
        int states = listeners.values().stream()
                .flatMap(List::stream)
                .mapToInt(Told::count)
                .sum();
        say(String.format(
                Locale.ROOT,
                "%d mails acknowledged, %d nodes killed, %d changes of the coordinator; %d states told to %d listeners; %d states were looked up, known to all"
                        + " after p50 %.2f s, p99 %.2f s, at most %.2f s",
                ledger.count(),
                kills,
                switches,
                states,
                listeners.size() * 2 * cluster.nodes().size(),
                delays.size(),
                seconds(0.5),
                seconds(0.99),
                seconds(1)));
        problems.forEach(PushSoak::say);
        say(problems.isEmpty() ? "kept" : "NOT KEPT");
    }

    private double seconds(double part) {
        return delays.get((int) Math.min(delays.size() - 1L, Math.round(part * delays.size())))
                        .toMillis()
                / 1e3;
    }

    private static void say(String line) {
        System.out.println("soak: " + line);
    }
}
