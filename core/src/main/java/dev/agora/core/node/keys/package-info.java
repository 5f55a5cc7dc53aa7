/**
 * A node's secrets: the cluster's keys, its own certificate, and the key of the secrets in the store. Made by {@code node} at the start. Read
 * {@link dev.agora.core.node.keys.ClusterSecret} and {@link dev.agora.core.node.keys.StoreSecret} first.
 */
@NullMarked
package dev.agora.core.node.keys;

import org.jspecify.annotations.NullMarked;
