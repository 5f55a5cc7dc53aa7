package dev.agora.core.runtime;

import com.github.benmanes.caffeine.cache.Caffeine;

/** Begins each of the node's caches. Stateless. */
public final class Caches {
    private Caches() {}

    /** A cache that is tidied by the threads that use it. By itself Caffeine wakes another thread for that, after every few reads. */
    public static Caffeine<Object, Object> builder() {
        return Caffeine.newBuilder().executor(Runnable::run);
    }
}
