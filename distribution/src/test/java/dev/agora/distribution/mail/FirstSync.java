package dev.agora.distribution.mail;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.Imap;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What mail programs ask of a mailbox that they see for the first time, and again after each new message: of a follower, and of a front end. */
record FirstSync(String name, List<String> commands, boolean hasAttachments) implements Row {
    private static final int NODES = 3;
    private static final int REPEATS = 9;
    private static final Duration WARMING = Duration.ofSeconds(3);

    private static final String ENVELOPES = "UID FETCH 1:* (ENVELOPE BODYSTRUCTURE)";
    private static final String HEADERS =
            "UID FETCH 1:* BODY.PEEK[HEADER.FIELDS (From To Cc Subject Date Message-ID References)]";

    static final Row ATTACHMENTS = new FirstSync("sync-attachments", List.of(HEADERS, ENVELOPES), true);
    static final Row PLAIN = new FirstSync(
            "sync",
            List.of(
                    "UID FETCH 1:* FLAGS",
                    ENVELOPES,
                    HEADERS,
                    "UID FETCH 1:* BODY.PEEK[]",
                    "UID SORT (DATE) UTF-8 ALL",
                    "UID SORT (SUBJECT) UTF-8 ALL",
                    "UID THREAD REFERENCES UTF-8 ALL"),
            false);

    /** Milliseconds of a command the first time, and their median afterwards. */
    private record Taken(double first, double again) {}

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Door dovecot = stage.dovecot();
        fill(stage, dovecot);
        List<Taken> theirs = measure(stage, dovecot);
        List<NodeProcess> nodes = stage.agora(NODES);
        fill(stage, Stage.door(nodes.getFirst()));
        Door frontEnd = Stage.door(stage.frontEnds(nodes.getFirst(), 1, "").getFirst());
        stage.pass(stage.scale().rest()); // The search index reads the new mail.
        List<Figure> figures = new ArrayList<>(figures(stage, "a follower", theirs, Stage.door(nodes.getLast())));
        figures.addAll(figures(stage, "a front end", theirs, frontEnd));
        return figures;
    }

    private List<Figure> figures(Stage stage, String place, List<Taken> theirs, Door node) throws IOException {
        List<Taken> ours = measure(stage, node);
        String what = Figure.number(messages(stage)) + " messages on " + place + ": `";
        return IntStream.range(0, commands.size())
                .mapToObj(index -> new Figure(
                        what + commands.get(index).replaceAll("\\(From.*\\)", "…") + "`",
                        "ms",
                        theirs.get(index).again,
                        ours.get(index).again,
                        Bar.NONE,
                        "the first time: " + Figure.number(theirs.get(index).first) + " and "
                                + Figure.number(ours.get(index).first) + " ms"))
                .toList();
    }

    private int messages(Stage stage) {
        return hasAttachments ? stage.scale().mixed() : stage.scale().searched();
    }

    private void fill(Stage stage, Door server) throws Exception {
        String account = Stage.accounts().getFirst();
        LmtpLoad.fill(
                server,
                account,
                messages(stage),
                number -> hasAttachments
                        ? stage.letters().mixed(account, number)
                        : stage.letters().next(account, Letters.USUAL_BYTES));
    }

    private List<Taken> measure(Stage stage, Door server) throws IOException {
        String account = Stage.accounts().getFirst();
        List<Taken> taken = new ArrayList<>();
        try (Imap session = server.open(account);
                LmtpSession mta = new LmtpSession(server)) {
            for (String command : commands) {
                Times first = new Times();
                first.take(() -> ask(session, command));
                long warm = Ticker.system().nanos() + WARMING.toNanos();
                while (Ticker.system().nanos() < warm) {
                    ask(session, command);
                }
                Times again = new Times();
                for (int repeat = 0; repeat < REPEATS; repeat++) {
                    mta.deliver(account, stage.letters().next(account, Letters.USUAL_BYTES));
                    session.command("SELECT INBOX");
                    again.take(() -> ask(session, command));
                }
                taken.add(new Taken(first.median(), again.median()));
            }
        }
        return taken;
    }

    private static void ask(Imap session, String command) throws IOException {
        int answers = session.command(command).size();
        if (answers < (command.contains("FETCH") ? session.exists() : 1)) {
            throw new IOException(command + " had only " + answers + " answers");
        }
    }
}
