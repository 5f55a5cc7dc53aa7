/**
 * How entries and snapshots travel from the leader to a follower, where Agora differs from plain Ratis. Ratis calls in, on its threads. Read
 * {@link dev.agora.core.raft.replication.PromptAppenders} and {@link dev.agora.core.raft.replication.PeerServer} first.
 */
@NullMarked
package dev.agora.core.raft.replication;

import org.jspecify.annotations.NullMarked;
