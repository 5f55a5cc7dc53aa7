package dev.agora.core.security;

import dev.agora.core.model.LinearText;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An account's rights in the administration of the cluster. The store keeps the ordinal as one byte, so a new role goes last.
 */
public enum AdminRole {
    /** Nothing: it is a mail account only. */
    NONE,
    /** See everything but secrets. */
    VIEWER,
    /** See and change everything. */
    ADMIN;

    /** The name in JSON and on the command line. */
    public String word() {
        return LinearText.lower(name());
    }

    /** The role with that word; empty when there is none. */
    public static Optional<AdminRole> of(String word) {
        return Stream.of(values()).filter(role -> role.word().equals(word)).findFirst();
    }

    byte[] encode() {
        return new byte[] {(byte) ordinal()};
    }

    /** A role of a later version gives no rights here. */
    static AdminRole decode(byte[] value) {
        return value[0] < values().length ? values()[value[0]] : NONE;
    }
}
