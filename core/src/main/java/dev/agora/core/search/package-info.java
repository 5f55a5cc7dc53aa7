/**
 * Full-text search: each replica keeps a Lucene index of the messages that it has applied. Called by {@code mail} on
 * virtual threads, which may wait; one lane reads messages and writes the index. Read
 * {@link dev.agora.core.search.MailSearch} and {@link dev.agora.core.search.Words} first.
 */
@NullMarked
package dev.agora.core.search;

import org.jspecify.annotations.NullMarked;
