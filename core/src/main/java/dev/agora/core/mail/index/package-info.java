/**
 * What a node remembers of whole mailboxes, so that a repeated {@code SORT}, {@code THREAD}, {@code Email/query}, {@code SEARCH KEYWORD} or {@code FETCH 1:* FLAGS} reads only what changed. Called by the
 * commands of all clients, on their threads. Read {@link dev.agora.core.mail.index.IndexedMailbox} first.
 */
@NullMarked
package dev.agora.core.mail.index;

import org.jspecify.annotations.NullMarked;
