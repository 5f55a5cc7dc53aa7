/**
 * Whether this node takes mail, and why not. Any thread may report a cause or read them. Read {@link dev.agora.core.raft.readiness.ReadinessBoard}
 * first.
 */
@NullMarked
package dev.agora.core.raft.readiness;

import org.jspecify.annotations.NullMarked;
