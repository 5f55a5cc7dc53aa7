/**
 * The main class and the {@code agora} command line.
 *
 * <p>Nobody calls in but the archive's program, in {@code distribution}. Read {@link dev.agora.core.bootstrap.Main} and
 * {@link dev.agora.core.bootstrap.AgoraCommand} first.
 */
@NullMarked
package dev.agora.core.bootstrap;

import org.jspecify.annotations.NullMarked;
