package dev.agora.core.mail.objects;

import dev.agora.core.model.Position;
import java.util.List;

/**
 * The objects that changed after a state, each listed once.
 *
 * @param state up to which this tells
 * @param hasMore whether more changed after that
 * @param returned those of {@code created} that the client may still have: they were away in between
 */
public record ObjectChanges(
        Position state,
        boolean hasMore,
        List<Long> created,
        List<Long> updated,
        List<Long> destroyed,
        List<Long> returned) {
    /** Copies the lists. */
    public ObjectChanges {
        created = List.copyOf(created);
        updated = List.copyOf(updated);
        destroyed = List.copyOf(destroyed);
        returned = List.copyOf(returned);
    }
}
