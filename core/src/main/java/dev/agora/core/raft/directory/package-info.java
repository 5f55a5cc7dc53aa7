/**
 * A node's data directory: its lock, its identity, and the small files beside the log. Called by {@code raft} and {@code node}; nothing here owns a
 * thread. Read {@link dev.agora.core.raft.directory.DataDirectory} and {@link dev.agora.core.raft.directory.Identity} first.
 */
@NullMarked
package dev.agora.core.raft.directory;

import org.jspecify.annotations.NullMarked;
