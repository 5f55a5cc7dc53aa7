/**
 * The IMAP server: IMAP4rev1 and rev2 (RFC 3501, RFC 9051). What comes is taken apart by {@code decode} into a
 * {@code command}, which {@code execute} carries out and answers by {@code encode}. Constructed by {@code node}. Read
 * {@link dev.agora.core.wire.imap.ImapServer} and {@link dev.agora.core.wire.imap.ImapConnection} first.
 */
@NullMarked
package dev.agora.core.wire.imap;

import org.jspecify.annotations.NullMarked;
