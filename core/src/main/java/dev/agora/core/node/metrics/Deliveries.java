package dev.agora.core.node.metrics;

import dev.agora.core.mail.DeliveryService;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.runtime.Ticker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/** Wraps the delivery service and counts its outcomes. Safe for all threads. */
public final class Deliveries implements DeliveryService {
    private final DeliveryService delivery;
    private final Ticker ticker;
    private final Map<Outcome, LongAdder> counts = new ConcurrentHashMap<>();

    /** Published to the delivering threads. */
    private volatile LongConsumer timed = nanos -> {};

    /** Delivers by {@code delivery}. */
    public Deliveries(DeliveryService delivery, Ticker ticker) {
        this.delivery = delivery;
        this.ticker = ticker;
    }

    /** The outcome of a delivery for one recipient. */
    enum Outcome {
        /** The message. */
        STORED,
        /** Nothing: it came before. */
        REPEATED,
        /** Nothing, and the MTA is told why. */
        REFUSED,
        /** Nothing now: the MTA tries again. */
        UNAVAILABLE,
        /** Nobody knows: the MTA tries again, and a repeat is stored once. */
        UNKNOWN;

        static Outcome of(WriteResult<Delivered> result) {
            return switch (result) {
                case WriteResult.Done<Delivered>(Delivered delivered, var _) ->
                    delivered.isRepeat() ? REPEATED : STORED;
                case WriteResult.Refused<Delivered> _ -> REFUSED;
                case WriteResult.Unavailable<Delivered> _ -> UNAVAILABLE;
                case WriteResult.Unknown<Delivered> _ -> UNKNOWN;
            };
        }
    }

    long count(Outcome outcome) {
        return counter(outcome).sum();
    }

    private LongAdder counter(Outcome outcome) {
        return counts.computeIfAbsent(outcome, _ -> new LongAdder());
    }

    /** Tells {@code taker} how many nanoseconds each delivery takes, from now on; it must not block. */
    void onTimed(LongConsumer taker) {
        timed = taker;
    }

    @Override
    public Resolution resolve(String address) {
        return delivery.resolve(address);
    }

    @Override
    public Optional<String> noSpace() {
        return delivery.noSpace();
    }

    @Override
    public Spool spool() {
        return delivery.spool();
    }

    @Override
    public List<WriteResult<Delivered>> deliver(String sender, List<Recipient> recipients, Spool message) {
        long begun = ticker.nanos();
        List<WriteResult<Delivered>> results = delivery.deliver(sender, recipients, message);
        timed.accept(ticker.nanos() - begun);
        results.forEach(result -> counter(Outcome.of(result)).increment());
        return results;
    }
}
