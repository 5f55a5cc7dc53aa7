/**
 * This node's part in the cluster's Raft group: it forms or joins one, stays in it, and leads it. Started by {@code node}; decisions run on the raft
 * lane. Read {@link dev.agora.core.raft.RaftNode} and {@link dev.agora.core.raft.NodeDriver} first. The log itself is in {@code raft.log}.
 */
@NullMarked
package dev.agora.core.raft;

import org.jspecify.annotations.NullMarked;
