package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A method that may change something. */
public record WriteMethod(String name, Capability capability, JmapMethod.Answer answer) implements JmapMethod {
    @Override
    public boolean writes() {
        return true;
    }

    @Override
    public ObjectNode call(Arguments arguments, CallContext context) {
        return answer.call(arguments, context);
    }
}
