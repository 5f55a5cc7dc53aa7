package dev.agora.core.wire.jmap;

import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Sources;
import dev.agora.core.wire.jmap.call.Json;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Holds the requests of clients that were redirected to this node. Each is carried out once, when its client arrives.
 * Safe for all threads.
 */
final class HeldErrands {
    /** How long a client may take to come. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** How long it gets its answer again, should it ask twice. */
    static final Duration REPEATS = Duration.ofSeconds(10);

    /** Each fetch waits for the answer, perhaps in a call of another node, and gets a copy of it. */
    private static final int MOST_FETCHES = 3;

    private static final long MOST_OCTETS = Room.SMALL_OCTETS;
    private static final int TOKEN_BYTES = 16;

    private final Sources sources;
    /** Guarded by this object, as is what it holds. */
    private final Map<String, Held> held = new LinkedHashMap<>();

    HeldErrands(Sources sources) {
        this.sources = sources;
    }

    private static final class Held {
        private final Errand errand;
        private long octets;
        private final CompletableFuture<Answer> answer = new CompletableFuture<>();
        private int fetches;
        private long since;

        Held(Errand errand, long octets, long since) {
            this.errand = errand;
            this.octets = octets;
            this.since = since;
        }
    }

    /** Keeps a request that takes so many octets of memory; the result is what its client must show, empty when too much is held already. */
    synchronized Optional<String> keep(Errand errand, long octets) {
        forget();
        if (octets() + octets > MOST_OCTETS) {
            return Optional.empty();
        }
        String token = HexFormat.of().formatHex(sources.random().bytes(TOKEN_BYTES));
        held.put(token, new Held(errand, octets, sources.ticker().nanos()));
        return Optional.of(token);
    }

    /** The request that is held under a token. */
    synchronized Optional<Errand> find(String token) {
        forget();
        return Optional.ofNullable(held.get(token)).map(found -> found.errand);
    }

    /** What comes of the request that is held under a token, empty when there is none or it was fetched too often; blocks while {@code carryOut} runs, here or in an earlier call. */
    Optional<Answer> answer(String token, Function<Errand, Answer> carryOut) {
        Held found;
        boolean isFirst;
        synchronized (this) {
            forget();
            found = held.get(token);
            if (found == null || found.fetches == MOST_FETCHES) {
                return Optional.empty();
            }
            isFirst = found.fetches++ == 0;
        }
        if (isFirst) {
            long octets = 0;
            try {
                Answer answer = carryOut.apply(found.errand);
                octets = Json.weight(answer.json());
                found.answer.complete(answer);
            } catch (RuntimeException fault) {
                found.answer.completeExceptionally(fault);
            }
            synchronized (this) {
                found.since = sources.ticker().nanos();
                found.octets += octets;
                if (octets() > MOST_OCTETS) {
                    held.remove(token); // There is no room to keep the answer for a repeat.
                }
            }
        }
        return Optional.of(found.answer.join());
    }

    private long octets() {
        return held.values().stream().mapToLong(one -> one.octets).sum();
    }

    private void forget() {
        long now = sources.ticker().nanos();
        held.values().removeIf(one -> {
            boolean isUnderWay = one.fetches > 0 && !one.answer.isDone();
            Duration time = one.fetches > 0 ? REPEATS : PATIENCE;
            return !isUnderWay && now - one.since > time.toNanos();
        });
    }
}
