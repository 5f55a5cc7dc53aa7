package dev.agora.benchmarks;

import dev.agora.core.bus.EpochStore;

/** Keeps a node's epoch in place of a data directory. Safe for all threads. */
public final class MemoryEpochs implements EpochStore {
    private volatile long epoch;

    @Override
    public long load() {
        return epoch;
    }

    @Override
    public void store(long next) {
        epoch = next;
    }
}
