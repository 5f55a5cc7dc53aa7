/**
 * Logins by SASL: the mechanisms, which IMAP uses too, and the socket on which the operator's MTA asks for them, so that users send mail with the password they read it with.
 * Made by {@code node}. Read {@link dev.agora.core.wire.sasl.Mechanism} and {@link dev.agora.core.wire.sasl.SaslDialogue} first.
 */
@NullMarked
package dev.agora.core.wire.sasl;

import org.jspecify.annotations.NullMarked;
