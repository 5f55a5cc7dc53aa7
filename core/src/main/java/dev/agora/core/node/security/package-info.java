/**
 * Joins logins, blocked addresses and client certificates to the store, the bus and the listeners. Made by {@code node} at the start. Read
 * {@link dev.agora.core.node.security.NodeSecurity} and {@link dev.agora.core.node.security.ClientCertificates} first.
 */
@NullMarked
package dev.agora.core.node.security;

import org.jspecify.annotations.NullMarked;
