package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * One method of JMAP. Safe for all threads; may block.
 *
 * @param name such as {@code Email/get}
 * @param capability what a request must use to call it
 * @param writes whether it changes anything, so that the leader does it best
 */
public record JmapMethod(String name, Capability capability, boolean writes, Answer answer) {
    /** A method that changes nothing. */
    public static JmapMethod read(String name, Capability capability, Answer answer) {
        return new JmapMethod(name, capability, false, answer);
    }

    /** A method that may change something. */
    public static JmapMethod write(String name, Capability capability, Answer answer) {
        return new JmapMethod(name, capability, true, answer);
    }

    /** Carries out the calls of one method. */
    @FunctionalInterface
    public interface Answer {
        /** Returns the arguments of the response. @throws MethodError when the whole call fails */
        ObjectNode call(Arguments arguments, CallContext context);
    }
}
