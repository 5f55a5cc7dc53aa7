package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** A mailbox of a million messages on one node: imported, selected, sorted, marked as read and searched, while another user gets ten messages a second. */
final class MillionMailbox implements Row {
    private static final int BYTES = 400;
    private static final Duration PACE = Duration.ofMillis(100);
    private static final double P99 = 0.99;

    @Override
    public String name() {
        return "million";
    }

    @Override
    public boolean isNamedOnly() {
        return true;
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        String account = Stage.accounts().getFirst();
        int messages = stage.scale().stored();
        String mbox = mbox(stage, account).toString();
        NodeProcess node = stage.agora(1).getFirst();
        Door door = Stage.door(node);
        List<Figure> figures = new ArrayList<>();
        figures.add(timed(
                stage,
                door,
                "agora import --mbox",
                () -> node.run("import", account, "--mbox", mbox, "--into", "INBOX")));
        Map<String, String> answers = new LinkedHashMap<>();
        answers.put("SELECT INBOX", "* " + messages + " EXISTS");
        answers.put("SEARCH RETURN (COUNT) UNSEEN", "COUNT " + messages);
        answers.put("SORT (REVERSE DATE) UTF-8 ALL", " 2 1");
        answers.put("UID SORT (REVERSE DATE) UTF-8 2:*", " 3 2");
        answers.put("STORE 1:* +FLAGS.SILENT (\\Seen)", "");
        answers.put("SEARCH RETURN (COUNT) SEEN", "COUNT " + messages);
        answers.put("SEARCH RETURN (COUNT) KEYWORD $Junk", "COUNT 0");
        answers.put("SEARCH RETURN (COUNT) UNKEYWORD $Junk", "COUNT " + messages);
        answers.put("SEARCH RETURN (COUNT) SUBJECT needle", "COUNT 0");
        answers.put("SEARCH RETURN (COUNT) TEXT haystack", "COUNT 1");
        answers.put("SEARCH RETURN (PARTIAL -1:-50) LARGER 1000", messages - 49 + ":" + messages + ")");
        answers.put("SEARCH RETURN (COUNT) THREADID t77", "COUNT 1");
        try (Imap session = door.open(account)) {
            for (var expected : answers.entrySet()) {
                figures.add(timed(
                        stage, door, expected.getKey(), () -> ask(session, expected.getKey(), expected.getValue())));
            }
        }
        return figures;
    }

    private static void ask(Imap session, String command, String end) throws IOException {
        if (!(String.join("\n", session.command(command)) + "\n").contains(end + "\n")) {
            throw new IOException("no answer to " + command + " ends with " + end);
        }
    }

    /** Each message is signed, and sent a minute after the one before; the last one has a word that no other has. */
    private static Path mbox(Stage stage, String account) throws IOException {
        Path file = stage.folder("million.mbox");
        OffsetDateTime first = OffsetDateTime.parse("2020-01-01T00:00:00Z");
        Pattern date = Pattern.compile("(?m)^Date: .*$");
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int number = 1; number <= stage.scale().stored(); number++) {
                String letter = Letters.signatures(number)
                        + stage.letters()
                                .next(account, BYTES, number == stage.scale().stored() ? "haystack" : "");
                String sent = DateTimeFormatter.RFC_1123_DATE_TIME.format(first.plusMinutes(number));
                out.write("From news@herald.example Mon Jun  1 09:00:00 2026\n");
                out.write(date.matcher(letter).replaceFirst("Date: " + sent).replace("\r\n", "\n") + "\n");
            }
        }
        return file;
    }

    private static Figure timed(Stage stage, Door door, String what, Times.Request request) throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        Times own = new Times();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Times> others = threads.submit(() -> deliver(stage, door, isOver));
            try {
                own.take(request);
            } finally {
                isOver.set(true);
            }
            String note = "a delivery meanwhile, p50 / p99: "
                    + Figure.number(others.get().median()) + " / "
                    + Figure.number(others.get().at(P99)) + " ms";
            return new Figure(
                    Figure.number(stage.scale().stored()) + " messages: `" + what + "`",
                    "ms",
                    Double.NaN,
                    own.median(),
                    Bar.NONE,
                    note);
        }
    }

    private static Times deliver(Stage stage, Door door, AtomicBoolean isOver)
            throws IOException, InterruptedException {
        String other = Stage.accounts().getLast();
        Times times = new Times();
        try (LmtpSession session = new LmtpSession(door)) {
            do {
                times.take(() -> session.deliver(other, stage.letters().signed(other)));
                stage.pass(PACE);
            } while (!isOver.get());
        }
        return times;
    }
}
