package dev.agora.core.mime;

import dev.agora.core.runtime.Turns;

/**
 * A large body without its transfer encoding. It is decoded while it is read, so a slow reader holds only a {@link Window} of it. Reading onwards is quick, and
 * a step back begins anew. Safe for all threads.
 */
final class DecodedBytes extends ByteSource {
    private static final int SKIPPED_AT_ONCE = 64 * 1024;

    private final Slice body;
    private final boolean isBase64;
    private final int size;
    private Decoder decoder;
    private int reached;

    DecodedBytes(Slice body, boolean isBase64, int size) {
        this.body = body;
        this.isBase64 = isBase64;
        this.size = size;
        this.decoder = new Decoder(body, isBase64);
    }

    @Override
    int size() {
        return size;
    }

    @Override
    void copy(int from, byte[] target, int offset, int count) {
        // One octet may stand behind megabytes of line breaks.
        Turns.runWhole(() -> decode(from, target, offset, count));
    }

    private synchronized void decode(int from, byte[] target, int offset, int count) {
        if (from < reached) {
            decoder = new Decoder(body, isBase64);
            reached = 0;
        }
        for (int steps = (from - reached) / SKIPPED_AT_ONCE; steps > 0; steps--) {
            reached += decoder.read(null, 0, SKIPPED_AT_ONCE);
            Turns.next();
        }
        reached += decoder.read(null, 0, from - reached);
        reached += decoder.read(target, offset, count);
    }
}
