package dev.agora.core.model;

/** Id of a cluster, drawn when it forms. */
public record ClusterId(long high, long low) implements RandomId<ClusterId> {
    @Override
    public String toString() {
        return hex();
    }
}
