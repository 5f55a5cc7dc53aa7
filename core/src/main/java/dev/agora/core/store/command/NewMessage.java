package dev.agora.core.store.command;

import java.util.List;

/**
 * A message on its way into the log, with what was read of it before, so that applying it reads no mail. Arrays are not copied: do not change them.
 *
 * @param summary as {@code mime.Summary} encodes it; its offsets count from the body's begin
 * @param threadKeys 16 bytes each: a message that has one in common with another belongs to its thread
 */
@SuppressWarnings("ArrayRecordComponent") // handed over, never compared
public record NewMessage(Body body, byte[] summary, List<byte[]> threadKeys) {
    /** Length of a thread key in bytes. */
    public static final int THREAD_KEY_BYTES = 16;

    /** Copies the list. */
    public NewMessage {
        threadKeys = List.copyOf(threadKeys);
    }
}
