/**
 * The replicated log on Apache Ratis: entries in, entries applied, snapshots, and the files of a closed log. {@code store} submits from any thread, and
 * Ratis' own thread applies. Read {@link dev.agora.core.raft.log.ReplicatedLog} and {@link dev.agora.core.raft.log.LogApplier} first.
 */
@NullMarked
package dev.agora.core.raft.log;

import org.jspecify.annotations.NullMarked;
