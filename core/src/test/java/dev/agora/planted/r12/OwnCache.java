package dev.agora.planted.r12;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Planted: makes a cache with the library's defaults. */
final class OwnCache {
    final Cache<String, String> cache = Caffeine.newBuilder().build();
}
