package dev.agora.core.mail.query;

import java.util.Set;

/**
 * How much of a query's result is wanted, from its beginning on.
 *
 * @param through ids of messages; the result is wanted through the last of them, and as a whole if it lacks one
 * @param more number of messages that are wanted behind those
 * @param counts whether the number of all is wanted
 */
public record Extent(Set<Long> through, int more, boolean counts) {
    static final Extent ALL = new Extent(Set.of(), Integer.MAX_VALUE, true);
}
