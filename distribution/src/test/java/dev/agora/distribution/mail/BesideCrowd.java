package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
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

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        List<Waits> ofDovecot = waits(stage, stage.dovecot());
        List<Waits> ofAgora = waits(stage, Stage.door(stage.agora(1).getFirst()));
        List<Figure> figures = new ArrayList<>();
        for (int index = 0; index < ofAgora.size(); index++) {
            Waits theirs = ofDovecot.get(index);
            Waits ours = ofAgora.get(index);
            String crowd = CLIENTS + " clients " + ours.crowd;
            figures.add(Figure.of(crowd, "/s", theirs.perSecond, ours.perSecond, Bar.NONE));
            figures.add(figure("another user's `FETCH` meanwhile", theirs.command, ours.command));
            figures.add(figure("a delivery to that user meanwhile", theirs.delivery, ours.delivery));
        }
        return figures;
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

    /** Readers come first, for the senders fill the mailboxes. */
    private static List<Waits> waits(Stage stage, Door server) throws Exception {
        for (String account : Stage.accounts()) {
            LmtpLoad.fill(server, account, MESSAGES, _ -> stage.letters().signed(account));
        }
        Letters letters = stage.letters();
        return List.of(
                beside(stage, server, "list " + MESSAGES + " messages", asking(server, "FETCH 1:* (FLAGS ENVELOPE)")),
                beside(stage, server, "download " + MESSAGES + " messages", asking(server, "FETCH 1:* BODY.PEEK[]")),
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
