package dev.agora.distribution.attacks;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.Imap;
import dev.agora.distribution.Jmap;
import dev.agora.distribution.LedgerMail;
import dev.agora.distribution.Lmtp;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Another user, who gets mail, flags it and searches for it, again and again. Confined to one thread at a time. */
final class Bystander implements AutoCloseable {
    static final String ADDRESS = "ann@agora.example";

    /** A step that takes longer has failed. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int LARGE_OCTETS = 300_000;
    private static final int WARM_UP_ROUNDS = 3;
    private static final Ticker TICKER = Ticker.system();

    private final NodeProcess node;
    private final Imap imap;
    private final Jmap jmap;
    private final Map<Step, Long> longestNanos = new EnumMap<>(Step.class);
    private int mails;

    /** The steps of one round, in order. */
    enum Step {
        DELIVERY,
        FLAG,
        SEARCH
    }

    /** Logs in, and warms the node up. */
    Bystander(NodeProcess node) throws IOException, InterruptedException {
        this.node = node;
        imap = new Imap(node, ADDRESS, LIMIT.multipliedBy(4));
        jmap = new Jmap(node, ADDRESS);
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            for (Step step : Step.values()) {
                take(step);
            }
        }
    }

    /** Works until it is told to stop, or a step fails; returns that failure. */
    Optional<String> workUntil(CountDownLatch stop) throws InterruptedException {
        do {
            for (Step step : Step.values()) {
                long begun = TICKER.nanos();
                try {
                    take(step);
                } catch (IOException failed) {
                    return Optional.of(step + " failed: " + failed.getMessage());
                } finally {
                    longestNanos.merge(step, TICKER.nanos() - begun, Math::max);
                }
                if (longest(step).compareTo(LIMIT) > 0) {
                    return Optional.of(step + " took too long");
                }
            }
        } while (!stop.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        return Optional.empty();
    }

    private void take(Step step) throws IOException, InterruptedException {
        switch (step) {
            case DELIVERY ->
                Lmtp.deliver(node, new LedgerMail("friend", ++mails, ADDRESS, mails % 3 == 0 ? LARGE_OCTETS : 0));
            case FLAG -> {
                imap.command("NOOP");
                imap.command("STORE " + mails + " +FLAGS (\\Seen)");
            }
            case SEARCH -> {
                if (jmap.call("Email/query", "\"filter\":{\"subject\":\"" + mails + "\"}")
                        .path("ids")
                        .isEmpty()) {
                    throw new IOException("mail " + mails + " was not found");
                }
            }
        }
    }

    Duration longest(Step step) {
        return Duration.ofNanos(longestNanos.getOrDefault(step, 0L));
    }

    @Override
    public void close() throws IOException {
        jmap.close();
        imap.close();
    }
}
