/**
 * What commands share: the environment, settings, exit codes, colours, tables and progress. Called on the main thread. Read
 * {@link dev.agora.core.bootstrap.terminal.Environment} first.
 */
@NullMarked
package dev.agora.core.bootstrap.terminal;

import org.jspecify.annotations.NullMarked;
