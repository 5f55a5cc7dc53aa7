/**
 * The program: it serves, or runs a subcommand. Nobody calls in but the archive's program, in {@code distribution}. Read
 * {@link dev.agora.core.bootstrap.Main} and {@link dev.agora.core.bootstrap.Serving} first.
 */
@NullMarked
package dev.agora.core.bootstrap;

import org.jspecify.annotations.NullMarked;
