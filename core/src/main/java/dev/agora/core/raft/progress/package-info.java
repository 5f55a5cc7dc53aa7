/**
 * Notices a stalled disk, a replica that lags, and a leader that commits nothing. Started by {@code raft}, on a lane of its own. Read
 * {@link dev.agora.core.raft.progress.ProgressWatch} first.
 */
@NullMarked
package dev.agora.core.raft.progress;

import org.jspecify.annotations.NullMarked;
