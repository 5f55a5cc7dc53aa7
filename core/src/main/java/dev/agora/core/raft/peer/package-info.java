/**
 * The TCP port between nodes: mutual TLS, the names of peers, and node RPC beside Ratis' calls. Wired by {@code raft}; runs on gRPC's threads. Read
 * {@link dev.agora.core.raft.peer.RpcPort} and {@link dev.agora.core.raft.peer.PeerNames} first.
 */
@NullMarked
package dev.agora.core.raft.peer;

import org.jspecify.annotations.NullMarked;
