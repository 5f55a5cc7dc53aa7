/**
 * Linearizable reads by read index, on replicas and on front ends. Called by {@code raft} and {@code store} from any thread. Read
 * {@link dev.agora.core.raft.reads.ProvenLog} and {@link dev.agora.core.raft.reads.ReadIndex} first.
 */
@NullMarked
package dev.agora.core.raft.reads;

import org.jspecify.annotations.NullMarked;
