package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Memory that each idling session adds to what a server needs that has as many already. */
final class IdleMemory implements Row {
    private static final int OPENERS = 16;
    private static final int WARMING_PART = 10;
    private static final int WARMING_ROUNDS = 3;
    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final double KILOBYTE = 1e3;
    private static final double MEGABYTE = 1e6;

    @Override
    public String name() {
        return "idle";
    }

    /** Opens a session with an account's inbox. */
    interface Opener {
        /** Logs in and selects. */
        Imap open(String account) throws IOException;
    }

    /** Bytes that are resident without sessions, and those that each session needs. */
    private record Memory(double resident, double each) {}

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Door dovecot = stage.dovecot();
        Memory theirPlain = memory(stage, dovecot, dovecot::open);
        Memory theirTls = memory(stage, dovecot, dovecot::openEncrypted);
        Door agora = Stage.door(stage.agora(1).getFirst());
        Memory ourPlain = memory(stage, agora, agora::open);
        Memory ourTls = memory(stage, agora, agora::openEncrypted);
        String what = "memory per idle connection, of " + stage.scale().sessions();
        return List.of(
                figure(what + ", plain", theirPlain.each(), ourPlain.each(), 5),
                figure(what + ", TLS", theirTls.each(), ourTls.each(), 12),
                Figure.of(
                        "memory without connections",
                        "MB",
                        theirPlain.resident() / MEGABYTE,
                        ourPlain.resident() / MEGABYTE,
                        Bar.atMost(ourPlain.resident() / MEGABYTE, 250, "MB")));
    }

    private static Figure figure(String what, double theirs, double ours, double limit) {
        return Figure.of(what, "KB", theirs / KILOBYTE, ours / KILOBYTE, Bar.atMost(ours / KILOBYTE, limit, "KB"));
    }

    private static Memory memory(Stage stage, Door server, Opener opener) throws Exception {
        int sessions = stage.scale().sessions();
        close(open(sessions / WARMING_PART, opener));
        stage.pass(SETTLING);
        double resident = Footprint.resident(server);
        // The code that is compiled for the first thousands of sessions is none of their memory.
        for (int round = 0; round < WARMING_ROUNDS; round++) {
            close(open(sessions, opener));
        }
        List<Imap> first = open(sessions, opener);
        stage.pass(SETTLING);
        double before = Footprint.needed(server);
        List<Imap> idling = open(sessions, opener);
        stage.pass(SETTLING);
        double after = Footprint.needed(server);
        close(first);
        close(idling);
        stage.pass(SETTLING);
        return new Memory(resident, (after - before) / sessions);
    }

    /** Opens so many sessions in IDLE, with the accounts in turn. */
    static List<Imap> open(int sessions, Opener opener) throws Exception {
        List<String> accounts = Stage.accounts();
        List<Future<Imap>> opened = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(OPENERS)) {
            for (int session = 0; session < sessions; session++) {
                String account = accounts.get(session % accounts.size());
                opened.add(threads.submit(() -> {
                    Imap imap = opener.open(account);
                    imap.idle();
                    return imap;
                }));
            }
        }
        List<Imap> idling = new ArrayList<>();
        for (Future<Imap> each : opened) {
            idling.add(each.get());
        }
        return idling;
    }

    static void close(List<Imap> sessions) throws IOException {
        for (Imap session : sessions) {
            session.close();
        }
    }
}
