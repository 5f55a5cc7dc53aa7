package dev.agora.distribution.mail;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.Jmap;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** What a JMAP client waits for in a large mailbox: its newest messages, the next page, what changed, a word, and word of new mail that another node took. */
final class JmapRequests implements Row {
    private static final String WORD = "nightingale";

    /** Each so many messages, one has the word. */
    private static final int RARITY = 100;

    private static final int NODES = 3;
    /** Octets of a message, so that Cyrus indexes them in some minutes. */
    private static final int BYTES = 2_000;

    /** Messages that a client shows at once. */
    private static final int PAGE = 50;

    private static final String LIMIT = ",'limit':" + PAGE;
    private static final String LATEST_FIRST = "'sort':[{'property':'receivedAt','isAscending':false}]";
    private static final int ASKED = 200;
    private static final int PUSHED = 50;
    private static final Duration PAUSE = Duration.ofMillis(1100);
    private static final double P99 = 0.99;

    private final Ticker ticker = Ticker.system();

    @Override
    public String name() {
        return "jmap";
    }

    @Override
    public boolean isNamedOnly() {
        return true;
    }

    private record Found(Times newest, Times word, Times nextPage, Times changes) {}

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        String account = Stage.accounts().getFirst();
        Found theirs;
        try (Cyrus cyrus = stage.cyrus(account)) {
            fill(stage, cyrus.door(), account);
            cyrus.index();
            theirs = measure(stage, cyrus.jmap(), cyrus.door(), account);
        }
        List<NodeProcess> nodes = stage.agora(NODES);
        NodeProcess follower = nodes.getLast();
        fill(stage, Stage.door(nodes.getFirst()), account);
        URI jmap = URI.create("https://127.0.0.1:"
                + follower.status().orElseThrow().path("ports").path("jmap").asInt());
        Found ours = measure(stage, jmap, Stage.door(follower), account);
        Times push = pushes(stage, Stage.door(nodes.getFirst()), jmap, account);
        String of = " of " + Figure.number(stage.scale().searched());
        double soon = push.median();
        double late = push.at(P99);
        return List.of(
                figure("Email/query and get of the newest " + PAGE + of, theirs.newest, ours.newest, 5),
                figure("Email/query of a word in one percent" + of, theirs.word, ours.word, 10),
                figure(
                        "Email/query of the second " + PAGE + " threads" + of + ", by anchor",
                        theirs.nextPage,
                        ours.nextPage),
                figure(
                        "Email/queryChanges of the threads" + of + ", after one new message",
                        theirs.changes,
                        ours.changes),
                pushed("p50", soon, Bar.atMost(soon, 4, "ms")),
                pushed("p99", late, Bar.atMost(late, 12, "ms")));
    }

    private static Figure figure(String what, Times theirs, Times ours, double limit) {
        return Figure.of(what + ", p50", "ms", theirs.median(), ours.median(), Bar.atMost(ours.median(), limit, "ms"));
    }

    private static Figure figure(String what, Times theirs, Times ours) {
        return Figure.of(what + ", p50", "ms", theirs.median(), ours.median(), Bar.NONE);
    }

    private static Figure pushed(String part, double ours, Bar bar) {
        return new Figure(
                "LMTP 250 → StateChange, leader → follower, " + part,
                "ms",
                Double.NaN,
                ours,
                bar,
                "Cyrus 3.6 answers an EventSource with 204");
    }

    private static void fill(Stage stage, Door server, String account) throws Exception {
        LmtpLoad.fill(
                server,
                account,
                stage.scale().searched(),
                number -> stage.letters()
                        .next(account, BYTES, number % RARITY == 0 ? "A " + WORD + " sang." : "Nothing sang."));
    }

    private Found measure(Stage stage, URI server, Door door, String account) throws Exception {
        try (Jmap client = new Jmap(server, account)) {
            String id = "\"accountId\":\"" + client.account() + "\"";
            String newest = call("Email/query", id + "," + LATEST_FIRST + LIMIT) + "," + "[\"Email/get\",{" + id
                    + ",\"#ids\":{\"resultOf\":\"0\",\"name\":\"Email/query\",\"path\":\"/ids\"},"
                    + "\"properties\":[\"from\",\"subject\",\"receivedAt\",\"keywords\",\"preview\"]},\"1\"]";
            String word = call("Email/query", id + ",'filter':{'text':'" + WORD + "'}" + LIMIT);
            awaitIndex(stage, client, word);
            Count ids = answers -> answers.at("/0/1/ids").size();
            Times listed = ask(
                    stage,
                    client,
                    newest,
                    PAGE,
                    answers -> answers.at("/1/1/list").size());
            Times searched =
                    ask(stage, client, word, Math.min(PAGE, stage.scale().searched() / RARITY), ids);

            JsonNode inbox = client.calls(call("Mailbox/query", id + ",'filter':{'role':'inbox'}"))
                    .at("/0/1/ids/0");
            String threads = id + ",'filter':{'inMailbox':" + inbox + "},'collapseThreads':true,'calculateTotal':true,"
                    + LATEST_FIRST;
            JsonNode first = client.calls(call("Email/query", threads + LIMIT)).at("/0/1");
            String next = call(
                    "Email/query",
                    threads + LIMIT + ",'anchorOffset':1,'anchor':"
                            + first.path("ids").get(PAGE - 1));
            Times paged = ask(stage, client, next, PAGE, ids);

            LmtpLoad.fill(door, account, 1, _ -> stage.letters().next(account, BYTES));
            String changes = call("Email/queryChanges", threads + ",'sinceQueryState':" + first.get("queryState"));
            return new Found(
                    listed,
                    searched,
                    paged,
                    ask(
                            stage,
                            client,
                            changes,
                            1,
                            answers -> answers.at("/0/1/added").size()));
        }
    }

    /** The arguments are JSON without braces, and may have single quotes. */
    private static String call(String method, String arguments) {
        return "['%s',{%s},'0']".formatted(method, arguments).replace('\'', '"');
    }

    /** A new index says for some seconds that it is not ready. */
    private static void awaitIndex(Stage stage, Jmap client, String word) throws IOException, InterruptedException {
        while (!client.calls(word).path(0).path(0).asText().equals("Email/query")) {
            stage.pass(PAUSE);
        }
    }

    /** Counts what was found. */
    private interface Count {
        int of(JsonNode answers);
    }

    private Times ask(Stage stage, Jmap client, String calls, int expected, Count count)
            throws IOException, InterruptedException {
        Times times = new Times();
        long warm = ticker.nanos() + stage.scale().warmUp().toNanos();
        for (int round = 0; round < ASKED; ) {
            long begun = ticker.nanos();
            JsonNode answers = client.calls(calls);
            long passed = ticker.nanos() - begun;
            if (count.of(answers) != expected) {
                throw new IOException(expected + " messages are there, and the answer was " + answers);
            }
            if (begun >= warm) {
                times.add(passed);
                round++;
            }
        }
        return times;
    }

    /** Times from the 250 until the stream tells of it, with pauses longer than the throttle, so that each one is told at once. */
    private Times pushes(Stage stage, Door door, URI server, String account) throws Exception {
        Times times = new Times();
        try (Jmap client = new Jmap(server, account);
                LmtpSession session = new LmtpSession(door)) {
            Jmap.Events events = client.events();
            for (int message = 0; message < PUSHED; message++) {
                stage.pass(PAUSE);
                session.deliver(account, stage.letters().next(account, Letters.USUAL_BYTES));
                long answered = ticker.nanos();
                events.next();
                times.add(ticker.nanos() - answered);
            }
        }
        return times;
    }
}
