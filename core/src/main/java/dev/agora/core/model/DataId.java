package dev.agora.core.model;

/** Id of one data directory. */
public record DataId(long high, long low) implements RandomId<DataId> {
    @Override
    public String toString() {
        return hex();
    }
}
