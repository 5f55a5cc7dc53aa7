package dev.agora.core.mail;

import java.util.Set;

/** The change of flags that a STORE asks for (RFC 9051 §6.4.6). */
public record FlagChange(Mode mode, Set<String> flags) {
    /** Whether the flags are replaced, added or removed. */
    public enum Mode {
        /** FLAGS. */
        REPLACE,
        /** +FLAGS. */
        ADD,
        /** -FLAGS. */
        REMOVE
    }
}
