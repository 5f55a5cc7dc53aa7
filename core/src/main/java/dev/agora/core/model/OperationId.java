package dev.agora.core.model;

/** Id of an operation, chosen where the client spoke; repeats of it are answered, not applied. */
public record OperationId(long high, long low) implements RandomId<OperationId> {
    @Override
    public String toString() {
        return hex();
    }
}
