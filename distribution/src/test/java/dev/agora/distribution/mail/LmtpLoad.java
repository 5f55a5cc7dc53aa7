package dev.agora.distribution.mail;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Connections that deliver as fast as a server takes mail. */
final class LmtpLoad {
    private static final int FILLING_CONNECTIONS = 32;
    private static final int WARMING_CONNECTIONS = 8;

    private LmtpLoad() {}

    /** Delivers to all accounts in turn, first to warm up and then for the figure. Throws when a message was refused. */
    static Load.Rate measure(Stage stage, Door server, int connections) throws Exception {
        return Load.measure(stage, connections, sending(server, Stage.accounts(), stage.letters()::signed));
    }

    /** A connection that delivers to these accounts in turn; {@code letter} writes the message for an account. */
    static Load.Caller sending(Door server, List<String> accounts, UnaryOperator<String> letter) {
        return (first, goesOn) -> {
            try (LmtpSession session = new LmtpSession(server)) {
                int number = first;
                do {
                    String account = accounts.get(number++ % accounts.size());
                    session.deliver(account, letter.apply(account));
                } while (goesOn.getAsBoolean());
            }
        };
    }

    /** Gives a server that has just started one round that does not count: with the next warming up that makes about the minute which the bars are set for. */
    static void warm(Stage stage, Door server) throws Exception {
        var _ = measure(stage, server, WARMING_CONNECTIONS);
    }

    /** Makes the message of that number, counted from 0. */
    interface Writer {
        /** Its text, each line with CRLF. */
        String message(int number);
    }

    /** Fills the inbox of an account with so many messages. */
    static void fill(Door server, String account, int messages, Writer writer) throws Exception {
        AtomicInteger next = new AtomicInteger();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> senders = new ArrayList<>();
            for (int connection = 0; connection < FILLING_CONNECTIONS; connection++) {
                senders.add(threads.submit(() -> {
                    try (LmtpSession session = new LmtpSession(server)) {
                        for (int number = next.getAndIncrement(); number < messages; number = next.getAndIncrement()) {
                            session.deliver(account, writer.message(number));
                        }
                    }
                    return null;
                }));
            }
            for (Future<?> sender : senders) {
                sender.get();
            }
        }
    }
}
