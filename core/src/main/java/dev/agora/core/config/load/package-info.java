/**
 * Turns file, environment and command line into typed settings, or into a list of all problems. Called at the start and by {@code agora config}; nothing
 * here owns a thread. Read {@link dev.agora.core.config.load.ConfigLoader} and {@link dev.agora.core.config.load.Relations} first.
 */
@NullMarked
package dev.agora.core.config.load;

import org.jspecify.annotations.NullMarked;
