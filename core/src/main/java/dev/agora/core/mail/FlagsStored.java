package dev.agora.core.mail;

import dev.agora.core.model.PositionRange;
import dev.agora.core.model.UidSet;
import java.util.List;

/**
 * The result of a change of flags.
 *
 * @param modified those that were left as they are, because somebody else had changed them before (RFC 7162 §3.1.3)
 * @param own positions that this change gave, and no other one: a session that asked for it need not be told of them
 */
public record FlagsStored(UidSet modified, List<PositionRange> own) {
    /** Copies the list. */
    public FlagsStored {
        own = List.copyOf(own);
    }
}
