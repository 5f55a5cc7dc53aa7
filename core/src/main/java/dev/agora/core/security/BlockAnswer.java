package dev.agora.core.security;

import dev.agora.core.store.row.BlockChange;

/**
 * The outcome of a block or unblock, which is now in force on this node and sent to the others.
 *
 * @param change the latest change of the range, which may be somebody else's
 * @param isStored whether the log holds it; otherwise it is stored once a quorum is there
 */
public record BlockAnswer(BlockChange change, boolean isStored) {}
