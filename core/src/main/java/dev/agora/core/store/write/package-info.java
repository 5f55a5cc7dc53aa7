/**
 * Brings commands into the log, in batches and through the leader. Called by {@code mail} and {@code security} from any thread; batches are made on the
 * writer's lane. Read {@link dev.agora.core.store.write.OperationWriter} and {@link dev.agora.core.store.write.OperationBatcher} first.
 */
@NullMarked
package dev.agora.core.store.write;

import org.jspecify.annotations.NullMarked;
