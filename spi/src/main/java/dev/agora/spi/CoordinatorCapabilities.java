package dev.agora.spi;

/**
 * The guarantees that a backend gives by itself. The kit checks the declared guarantees, and core adds the missing
 * ones. Build it as {@code CoordinatorCapabilities.atMostOnce().inOrder()}; such code still compiles when capabilities
 * are added.
 *
 * @param delivery how often a payload that was accepted arrives at a connected subscriber
 * @param ordering which payloads keep their order
 * @param replays whether a new subscription receives payloads published before it
 * @param echoesOwn whether a node receives what it published itself
 * @param maxPayloadBytes largest payload in bytes, at least 1
 */
public record CoordinatorCapabilities(
        Delivery delivery, Ordering ordering, boolean replays, boolean echoesOwn, int maxPayloadBytes) {
    /** Delivery guarantee while connected and over a reconnect. */
    public enum Delivery {
        /** A payload arrives once or not at all. */
        AT_MOST_ONCE,
        /** A payload arrives, perhaps more than once. */
        AT_LEAST_ONCE
    }

    /** Order guarantee. */
    public enum Ordering {
        /** No order is promised. */
        NONE,
        /** Payloads of one publisher arrive in the order of their publication. */
        PER_PUBLISHER
    }

    /**
     * A payload arrives once or not at all, in no promised order, without replays and echoes, up to {@link Payload#MAX_BYTES}. The other methods
     * add a promise each.
     *
     * @since 1.2
     */
    public static CoordinatorCapabilities atMostOnce() {
        return new CoordinatorCapabilities(Delivery.AT_MOST_ONCE, Ordering.NONE, false, false, Payload.MAX_BYTES);
    }

    /**
     * As {@link #atMostOnce}, but each payload arrives, perhaps more than once.
     *
     * @since 1.2
     */
    public static CoordinatorCapabilities atLeastOnce() {
        return new CoordinatorCapabilities(Delivery.AT_LEAST_ONCE, Ordering.NONE, false, false, Payload.MAX_BYTES);
    }

    /**
     * The same, and payloads of one publisher keep their order.
     *
     * @since 1.2
     */
    public CoordinatorCapabilities inOrder() {
        return new CoordinatorCapabilities(delivery, Ordering.PER_PUBLISHER, replays, echoesOwn, maxPayloadBytes);
    }

    /**
     * The same, and whether a new subscription receives payloads published before it.
     *
     * @since 1.2
     */
    public CoordinatorCapabilities withReplays(boolean present) {
        return new CoordinatorCapabilities(delivery, ordering, present, echoesOwn, maxPayloadBytes);
    }

    /**
     * The same, and whether a node receives what it published itself.
     *
     * @since 1.2
     */
    public CoordinatorCapabilities withEcho(boolean present) {
        return new CoordinatorCapabilities(delivery, ordering, replays, present, maxPayloadBytes);
    }

    /**
     * The same with another largest payload.
     *
     * @since 1.2
     */
    public CoordinatorCapabilities upTo(int bytes) {
        return new CoordinatorCapabilities(delivery, ordering, replays, echoesOwn, bytes);
    }

    /** Checks the bound. */
    public CoordinatorCapabilities {
        if (maxPayloadBytes < 1) {
            throw new IllegalArgumentException("maxPayloadBytes must be at least 1, was " + maxPayloadBytes);
        }
    }
}
