/**
 * JMAP's methods on blobs (RFC 8620 §6.3, RFC 9404) and quotas (RFC 9425). Called by {@code wire.jmap.call}. Read
 * {@link dev.agora.core.wire.jmap.account.AccountMethods} first.
 */
@NullMarked
package dev.agora.core.wire.jmap.account;

import org.jspecify.annotations.NullMarked;
