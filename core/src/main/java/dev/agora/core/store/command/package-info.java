/**
 * The commands in the log, their results, and the encoding of both. Everybody may call in; nothing here owns a thread. Read
 * {@link dev.agora.core.store.command.Command} and {@link dev.agora.core.store.command.OperationResult} first.
 */
@NullMarked
package dev.agora.core.store.command;

import org.jspecify.annotations.NullMarked;
