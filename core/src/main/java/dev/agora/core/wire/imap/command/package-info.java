/**
 * IMAP commands as validated values, independent of how the client spelled them. Made by {@code wire.imap.decode},
 * carried out by {@code wire.imap}; immutable, safe for all threads. Read
 * {@link dev.agora.core.wire.imap.command.ImapCommand} and {@link dev.agora.core.wire.imap.command.FetchItem} first.
 */
@NullMarked
package dev.agora.core.wire.imap.command;

import org.jspecify.annotations.NullMarked;
