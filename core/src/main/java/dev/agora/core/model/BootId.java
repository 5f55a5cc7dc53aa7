package dev.agora.core.model;

/** Id of one start of a node's process. */
public record BootId(long high, long low) implements RandomId<BootId> {
    @Override
    public String toString() {
        return hex();
    }
}
