/**
 * Builds the mail services, and the LMTP, IMAP and JMAP listeners upon them. Made by {@code node} at the start. Read
 * {@link dev.agora.core.node.clients.MailServices} and {@link dev.agora.core.node.clients.Listeners} first.
 */
@NullMarked
package dev.agora.core.node.clients;

import org.jspecify.annotations.NullMarked;
