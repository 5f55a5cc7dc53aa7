package dev.agora.core.notify;

import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Objects of these types changed in an account, up to this position. */
record Move(Set<ChangeType> types, Position position) {
    /** Two moves as one: all their types, the last position. */
    static Move merged(@Nullable Move before, Move now) {
        if (before == null) {
            return now;
        }
        Set<ChangeType> types = EnumSet.copyOf(before.types());
        types.addAll(now.types());
        return new Move(types, now.position().isAfter(before.position()) ? now.position() : before.position());
    }
}
