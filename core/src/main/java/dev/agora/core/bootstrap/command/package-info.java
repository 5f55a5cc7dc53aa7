/**
 * The subcommands of {@code agora}, a class for each, or a method of its group. Run by picocli on the main thread. Read {@link dev.agora.core.bootstrap.command.AgoraCommand}
 * and {@link dev.agora.core.bootstrap.command.NodeCommand} first.
 */
@NullMarked
package dev.agora.core.bootstrap.command;

import org.jspecify.annotations.NullMarked;
