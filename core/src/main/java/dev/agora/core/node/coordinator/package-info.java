/**
 * Finds, checks and runs the node's coordinator. Called by {@code node} at the start, and by the command line. Read
 * {@link dev.agora.core.node.coordinator.ClusterCoordinator} and {@link dev.agora.core.node.coordinator.CoordinatorCheck} first.
 */
@NullMarked
package dev.agora.core.node.coordinator;

import org.jspecify.annotations.NullMarked;
