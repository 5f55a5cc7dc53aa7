package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import dev.agora.distribution.Jmap;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** What one quiet user waits for while a crowd of ordinary clients keeps the server busy: a command, and a delivery. */
final class BesideCrowd implements Row {
    private static final int CLIENTS = 64;
    private static final int MESSAGES = 200;
    private static final int LARGE_BYTES = 1_000_000;
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final double P99 = 0.99;
    private static final String COMMAND = "another user's `FETCH` meanwhile";
    private static final String DELIVERY = "a delivery to that user meanwhile";
    private static final int PAGE = 50;

    private static final String QUIET = Stage.accounts().getLast();
    private static final List<String> OTHERS =
            Stage.accounts().stream().filter(account -> !account.equals(QUIET)).toList();

    @Override
    public String name() {
        return "crowd";
    }

    @Override
    public boolean isNamedOnly() {
        return true;
    }

    private record Waits(String crowd, double perSecond, Times command, Times delivery) {}

    /** Readers come first, for the senders fill the mailboxes. */
    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Door dovecot = stage.dovecot();
        List<Waits> ofDovecot = new ArrayList<>(besideReaders(stage, dovecot));
        ofDovecot.addAll(besideSenders(stage, dovecot));
        NodeProcess node = stage.agora(1).getFirst();
        Door agora = Stage.door(node);
        List<Waits> ofAgora = new ArrayList<>(besideReaders(stage, agora));
        Waits ofJmap = beside(stage, agora, "list " + PAGE + " messages by JMAP", listing(node));
        ofAgora.addAll(besideSenders(stage, agora));
        List<Figure> figures = new ArrayList<>();
        for (int index = 0; index < ofAgora.size(); index++) {
            Waits theirs = ofDovecot.get(index);
            Waits ours = ofAgora.get(index);
            figures.add(
                    Figure.of(CLIENTS + " clients " + ours.crowd, "/s", theirs.perSecond, ours.perSecond, Bar.NONE));
            figures.add(figure(COMMAND, theirs.command, ours.command));
            figures.add(figure(DELIVERY, theirs.delivery, ours.delivery));
        }
        figures.add(Figure.of(CLIENTS + " clients " + ofJmap.crowd, "/s", Double.NaN, ofJmap.perSecond, Bar.NONE));
        figures.add(figure(COMMAND, ofJmap.command));
        figures.add(figure(DELIVERY, ofJmap.delivery));
        return figures;
    }

    private static Figure figure(String what, Times ours) {
        String remark = "p50 " + Figure.number(ours.median()) + " ms, the longest " + Figure.number(ours.at(1)) + " ms";
        return new Figure(what + ", p99", "ms", Double.NaN, ours.at(P99), Bar.NONE, remark);
    }

    private static Figure figure(String what, Times theirs, Times ours) {
        String remark = String.format(
                Locale.ROOT,
                "p50 %s and %s ms, the longest %s and %s ms",
                Figure.number(theirs.median()),
                Figure.number(ours.median()),
                Figure.number(theirs.at(1)),
                Figure.number(ours.at(1)));
        return new Figure(what + ", p99", "ms", theirs.at(P99), ours.at(P99), Bar.NONE, remark);
    }

    private static List<Waits> besideReaders(Stage stage, Door server) throws Exception {
        for (String account : Stage.accounts()) {
            LmtpLoad.fill(server, account, MESSAGES, _ -> stage.letters().signed(account));
        }
        return List.of(
                beside(stage, server, "list " + MESSAGES + " messages", asking(server, "FETCH 1:* (FLAGS ENVELOPE)")),
                beside(stage, server, "download " + MESSAGES + " messages", asking(server, "FETCH 1:* BODY.PEEK[]")));
    }

    private static List<Waits> besideSenders(Stage stage, Door server) throws Exception {
        Letters letters = stage.letters();
        return List.of(
                beside(stage, server, "deliver 10 KB", LmtpLoad.sending(server, OTHERS, letters::signed)),
                beside(
                        stage,
                        server,
                        "deliver 1 MB",
                        LmtpLoad.sending(server, OTHERS, account -> letters.withAttachment(account, LARGE_BYTES))));
    }

    private static Load.Caller asking(Door server, String command) {
        return (number, goesOn) -> {
            try (Imap session = server.open(OTHERS.get(number % OTHERS.size()))) {
                do {
                    session.command(command);
                } while (goesOn.getAsBoolean());
            }
        };
    }

    private static Load.Caller listing(NodeProcess node) {
        return (number, goesOn) -> {
            try (Jmap client = new Jmap(node, OTHERS.get(number % OTHERS.size()))) {
                String calls = """
                        ["Email/query",{"accountId":"%1$s","limit":%2$d},"0"],
                        ["Email/get",{"accountId":"%1$s","#ids":{"resultOf":"0","name":"Email/query","path":"/ids"},
                        "properties":["from","subject","receivedAt","keywords","preview"]},"1"]""".formatted(client.account(), PAGE);
                do {
                    if (client.calls(calls).at("/1/1/list").size() != PAGE) {
                        throw new IOException("the list does not have " + PAGE + " messages");
                    }
                } while (goesOn.getAsBoolean());
            }
        };
    }

    /** The quiet user has platform threads: a virtual one would wait for the crowd's within this process. */
    private static Waits beside(Stage stage, Door server, String name, Load.Caller crowd) throws Exception {
        try (Imap reader = server.open(QUIET);
                LmtpSession sender = new LmtpSession(server);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<Load.Rate> load = threads.submit(() -> Load.measure(stage, CLIENTS, crowd));
            stage.pass(stage.scale().warmUp());
            Future<Times> commands = threads.submit(() -> during(load, stage, () -> reader.command("FETCH 1 FLAGS")));
            Times deliveries = during(
                    load, stage, () -> sender.deliver(QUIET, stage.letters().signed(QUIET)));
            return new Waits(name, load.get().perSecond(), commands.get(), deliveries);
        }
    }

    private static Times during(Future<?> load, Stage stage, Times.Request request) throws Exception {
        Times times = new Times();
        do {
            times.take(request);
            stage.pass(PAUSE);
        } while (!load.isDone());
        return times;
    }
}
