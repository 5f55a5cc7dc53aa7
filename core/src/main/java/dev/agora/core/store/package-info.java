/**
 * Reads of the replicated mail state. Called by {@code mail} and {@code security} from any thread. Read {@link dev.agora.core.store.Store} and
 * {@link dev.agora.core.store.MailReads} first. A change is a {@code store.command}: {@code store.write} brings it into the log, {@code store.apply}
 * computes its {@code store.row}s, and {@code store.rocks} keeps them.
 */
@NullMarked
package dev.agora.core.store;

import org.jspecify.annotations.NullMarked;
