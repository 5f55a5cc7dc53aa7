package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** One method of JMAP. Safe for all threads; may block. */
public interface JmapMethod {
    /** Its name, {@code Email/get}. */
    String name();

    /** The capability that a request must use to call it. */
    Capability capability();

    /** Whether it changes anything, so that the leader does it best. */
    boolean writes();

    /** Carries out a call; returns the arguments of the response. @throws MethodError when the whole call fails */
    ObjectNode call(Arguments arguments, CallContext context);

    /** Carries out the calls of one method. */
    @FunctionalInterface
    interface Answer {
        /** Returns the arguments of the response. @throws MethodError when the whole call fails */
        ObjectNode call(Arguments arguments, CallContext context);
    }
}
