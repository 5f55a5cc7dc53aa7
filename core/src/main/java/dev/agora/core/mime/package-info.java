/**
 * Parses messages: the header, the tree of parts as offsets into the original bytes, and the readable text. Does no I/O; reads
 * anything, and bounds depth, parts, fields and addresses. Used by mail, IMAP and JMAP. Read
 * {@link dev.agora.core.mime.MimePart} first.
 */
@NullMarked
package dev.agora.core.mime;

import org.jspecify.annotations.NullMarked;
