/**
 * Gathers how the node and its cluster are, for {@code cluster status}, the web interface and the health checks. Any thread may ask. Read
 * {@link dev.agora.core.node.status.NodeStatus} and {@link dev.agora.core.node.status.Health} first.
 */
@NullMarked
package dev.agora.core.node.status;

import org.jspecify.annotations.NullMarked;
