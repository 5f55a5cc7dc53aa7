/**
 * Reads and writes header fields in JMAP's parsed forms (RFC 8621 §4.1.2, §4.1.3). Pure. Called by
 * {@code wire.jmap.email} and {@code wire.jmap.draft}. Read {@link dev.agora.core.wire.jmap.header.HeaderProperty}
 * first.
 */
@NullMarked
package dev.agora.core.wire.jmap.header;

import org.jspecify.annotations.NullMarked;
