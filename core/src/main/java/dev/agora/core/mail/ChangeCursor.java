package dev.agora.core.mail;

import dev.agora.core.model.Position;

/**
 * How far the changes of a mailbox were read. The account's log orders messages by their last change in any mailbox, so a message beyond {@code reached}
 * may have a lower MODSEQ in this one.
 *
 * @param since messages with a higher MODSEQ are wanted
 * @param reached the position up to which earlier portions have read the log; {@code since} for the first one
 */
public record ChangeCursor(Position since, Position reached) {}
