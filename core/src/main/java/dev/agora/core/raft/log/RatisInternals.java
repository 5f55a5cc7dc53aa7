package dev.agora.core.raft.log;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;

/** Reaches what Ratis 3.3 has no API for, by reflection. Its callers are what to check when Ratis is updated. Stateless. */
public final class RatisInternals {
    /** The class of a replica. */
    public static final Class<?> DIVISION = call(() -> Class.forName("org.apache.ratis.server.impl.RaftServerImpl"));

    private static final Field STATE = open(() -> DIVISION.getDeclaredField("state"));

    private RatisInternals() {}

    /** The object that holds a replica's term, vote and members. It is changed under the replica's monitor. */
    public static Object state(RaftServer.Division division) {
        return call(() -> STATE.get(division));
    }

    /** A method of that object. */
    public static Method ofState(String name, Class<?>... parameters) {
        return open(() -> STATE.getType().getDeclaredMethod(name, parameters));
    }

    /** The value of a field that the class of {@code owner} declares. */
    static Object field(Object owner, String name) {
        return call(() -> open(() -> owner.getClass().getDeclaredField(name)).get(owner));
    }

    /** Gives such a field another value, and returns the former one. */
    static Object replace(Object owner, String name, Object value) {
        Field field = open(() -> owner.getClass().getDeclaredField(name));
        return call(() -> {
            Object former = field.get(owner);
            field.set(owner, value);
            return former;
        });
    }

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
