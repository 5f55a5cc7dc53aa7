package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Debian's mbsync uploads a Maildir to a follower, and then the flags of all its messages. It sends a command for each message, and waits for no reply. */
final class PushedMaildir implements Row {
    private static final int NODES = 3;
    private static final int REPEATS = 5;

    /** mbsync sleeps when a Maildir has changed within the last second. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private record Medians(double messages, double flags) {}

    @Override
    public String name() {
        return "mbsync";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        int count = stage.scale().sessions();
        Medians theirs = measure(stage, stage.dovecot(), count);
        Medians ours = measure(stage, Stage.door(stage.agora(NODES).getLast()), count);
        String what = " " + Figure.number(count) + " messages, to a follower";
        return List.of(
                Figure.of("mbsync uploads" + what, "ms", theirs.messages, ours.messages, Bar.NONE),
                Figure.of("mbsync sends `\\Seen` for" + what, "ms", theirs.flags, ours.flags, Bar.NONE));
    }

    private static Medians measure(Stage stage, Door server, int count) throws IOException, InterruptedException {
        Times messages = new Times();
        Times flags = new Times();
        for (String account : Stage.accounts().subList(0, REPEATS)) {
            Path maildir = stage.folder("maildir-" + server.imap() + "-" + account);
            for (String part : List.of("cur", "new", "tmp")) {
                Files.createDirectories(maildir.resolve(part));
            }
            for (int number = 0; number < count; number++) {
                String letter = stage.letters().next(account, Letters.USUAL_BYTES);
                Files.writeString(maildir.resolve("cur/" + number + ".bench:2,"), letter, StandardCharsets.ISO_8859_1);
            }
            Path settings = Files.writeString(maildir.resolve("mbsyncrc"), settings(server, account, maildir));
            stage.pass(SETTLING);
            messages.take(() -> synchronise(settings));
            markSeen(maildir);
            stage.pass(SETTLING);
            flags.take(() -> synchronise(settings));
            requireSeen(server, account, count);
        }
        return new Medians(messages.median(), flags.median());
    }

    /** The client waits for no disk of its own, so that the server's part shows. */
    private static String settings(Door server, String account, Path maildir) {
        return """
            FSync no

            IMAPStore server
            Host 127.0.0.1
            Port %d
            User %s
            Pass %s
            SSLType None
            AuthMechs LOGIN

            MaildirStore here
            Inbox %s

            Channel inbox
            Far :server:INBOX
            Near :here:INBOX
            SyncState *
            """.formatted(server.imap(), account, ProcessCluster.PASSWORD, maildir);
    }

    private static void synchronise(Path settings) throws IOException {
        Process mbsync = new ProcessBuilder("mbsync", "--quiet", "--config", settings.toString(), "inbox")
                .redirectErrorStream(true)
                .start();
        String said = new String(mbsync.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (mbsync.waitFor() != 0) {
                throw new IOException("mbsync failed: " + said);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while mbsync ended");
        }
    }

    private static void markSeen(Path maildir) throws IOException {
        try (Stream<Path> files = Files.list(maildir.resolve("cur"))) {
            for (Path file : files.toList()) {
                Files.move(file, file.resolveSibling(file.getFileName() + "S"));
            }
        }
    }

    private static void requireSeen(Door server, String account, int count) throws IOException {
        try (Imap session = server.open(account)) {
            List<String> answers = session.command("SEARCH RETURN (COUNT) SEEN");
            if (answers.stream().noneMatch(line -> line.endsWith("COUNT " + count))) {
                throw new IOException(count + " messages should be seen, and the server says " + answers);
            }
        }
    }
}
