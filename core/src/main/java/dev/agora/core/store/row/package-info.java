/**
 * The rows of the store: tables, keys, values and their encoding. Everybody may call in; nothing here owns a thread. Read
 * {@link dev.agora.core.store.row.Table} and {@link dev.agora.core.store.row.Keys} first.
 */
@NullMarked
package dev.agora.core.store.row;

import org.jspecify.annotations.NullMarked;
