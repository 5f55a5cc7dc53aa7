package dev.agora.core.raft.log;

import java.lang.reflect.AccessibleObject;
import org.apache.ratis.util.function.CheckedSupplier;

/** Reaches what Ratis 3.3 has no API for, by reflection. Its callers are what to check when Ratis is updated. Stateless. */
public final class RatisInternals {
    private RatisInternals() {}

    /** Finds a field or method and makes it accessible. @throws IllegalStateException when this version lacks it */
    public static <T extends AccessibleObject> T open(CheckedSupplier<T, ReflectiveOperationException> lookup) {
        T member = call(lookup);
        member.setAccessible(true);
        return member;
    }

    /** Uses one. @throws IllegalStateException when that fails */
    public static <T> T call(CheckedSupplier<T, ReflectiveOperationException> access) {
        try {
            return access.get();
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("an internal part of Ratis is missing or has failed: " + failed, failed);
        }
    }
}
