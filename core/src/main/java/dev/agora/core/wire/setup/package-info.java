/**
 * Gives mail programs the server settings for a user's address. Made by {@code node}, in front of JMAP on its port.
 * Read {@link dev.agora.core.wire.setup.ClientSetup} first.
 */
@NullMarked
package dev.agora.core.wire.setup;

import org.jspecify.annotations.NullMarked;
