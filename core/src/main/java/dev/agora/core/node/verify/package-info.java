/**
 * Compares the replicas at one entry of the log, for {@code agora cluster verify}. Made by {@code node}. Each replica reads on a thread {@code verify} of its own.
 * Read {@link dev.agora.core.node.verify.Verification} and {@link dev.agora.core.node.verify.DigestServer} first.
 */
@NullMarked
package dev.agora.core.node.verify;

import org.jspecify.annotations.NullMarked;
