/**
 * Joins the store to the log, the disk and the bus. Made by {@code node} at the start. Read {@link dev.agora.core.node.replica.Replication} and
 * {@link dev.agora.core.node.replica.ChangeRelay} first.
 */
@NullMarked
package dev.agora.core.node.replica;

import org.jspecify.annotations.NullMarked;
