package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A method that changes nothing. */
public record ReadMethod(String name, Capability capability, JmapMethod.Answer answer) implements JmapMethod {
    @Override
    public boolean writes() {
        return false;
    }

    @Override
    public ObjectNode call(Arguments arguments, CallContext context) {
        return answer.call(arguments, context);
    }
}
