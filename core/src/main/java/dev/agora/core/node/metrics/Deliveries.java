package dev.agora.core.node.metrics;

import dev.agora.core.mail.DeliveryService;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.runtime.Ticker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Wraps the delivery service and counts its outcomes. Safe for all threads. */
public final class Deliveries implements DeliveryService {
    private final DeliveryService delivery;
    private final Ticker ticker;
    private final Map<Outcome, LongAdder> counts = new ConcurrentHashMap<>();
    private final Latencies latencies = new Latencies();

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
        /** Nothing: the address is nobody's. */
        NO_SUCH_USER,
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

    /** How long each delivery took. */
    Latencies latencies() {
        return latencies;
    }

    @Override
    public Resolution resolve(String address) {
        Resolution resolution = delivery.resolve(address);
        switch (resolution) {
            case Resolution.Found _ -> {} // It is counted with its message.
            case Resolution.NoSuchUser _ -> counter(Outcome.NO_SUCH_USER).increment();
            case Resolution.Unavailable _ -> counter(Outcome.UNAVAILABLE).increment();
        }
        return resolution;
    }

    @Override
    public boolean isFull(Recipient recipient, long octets) {
        return delivery.isFull(recipient, octets);
    }

    /** LMTP asks once for each message, before it knows the recipients; so a refusal counts as one. */
    @Override
    public Optional<String> noSpace() {
        Optional<String> refusal = delivery.noSpace();
        refusal.ifPresent(_ -> counter(Outcome.REFUSED).increment());
        return refusal;
    }

    @Override
    public void putOff() {
        counter(Outcome.UNAVAILABLE).increment();
    }

    @Override
    public Spool spool() {
        return delivery.spool();
    }

    @Override
    public List<WriteResult<Delivered>> deliver(String sender, List<Recipient> recipients, Spool message) {
        long begun = ticker.nanos();
        List<WriteResult<Delivered>> results = delivery.deliver(sender, recipients, message);
        latencies.record(ticker.nanos() - begun, TimeUnit.NANOSECONDS);
        results.forEach(result -> counter(Outcome.of(result)).increment());
        return results;
    }
}
