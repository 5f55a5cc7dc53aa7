package dev.agora.core.wire.net;

import dev.agora.core.runtime.Turns;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/** DEFLATE in both directions of a connection, in pieces, so that a bomb takes no memory (RFC 1951, RFC 4978). Confined to the serial thread. */
final class Compression implements AutoCloseable {
    private static final int PIECE_BYTES = 16 * 1024;

    private static final int INPUT_SLICE_BYTES = 4 * 1024;
    private static final int SLICE_BYTES = 64 * 1024;

    /** A packer takes 256 KiB outside the heap. Those that connections keep may take a quarter of the heap's size. */
    private static final Semaphore PLACES =
            new Semaphore((int) (Runtime.getRuntime().maxMemory() / 4 / (256 * 1024)));

    private final Semaphore places;
    private final Inflater inflater = new Inflater(true);

    /** Holds one of the places. */
    private @Nullable Deflater deflater;

    Compression() {
        this(PLACES);
    }

    /** Keeps its packer between writes only while it has one of {@code places}. */
    Compression(Semaphore places) {
        this.places = places;
    }

    /** Unpacks {@code bytes} and hands each piece on, while {@code isWanted}: they may hold a thousand times as many. @throws DataFormatException when they are not DEFLATE */
    void inflate(byte[] bytes, BooleanSupplier isWanted, Consumer<ByteBuffer> piece) throws DataFormatException {
        byte[] buffer = new byte[PIECE_BYTES];
        // In slices, for blocks that hold nothing take time too.
        for (int from = 0; from < bytes.length && isWanted.getAsBoolean(); from += INPUT_SLICE_BYTES) {
            if (from > 0) {
                Turns.next();
            }
            inflater.setInput(bytes, from, Math.min(INPUT_SLICE_BYTES, bytes.length - from));
            int count = inflater.inflate(buffer);
            while (count > 0 && isWanted.getAsBoolean()) {
                piece.accept(ByteBuffer.wrap(buffer, 0, count));
                count = inflater.inflate(buffer);
                if (count > 0) {
                    Turns.next();
                }
            }
        }
    }

    /** Packs {@code bytes} so that the client can read all of them at once, and hands each piece on. */
    void deflate(ByteBuffer bytes, Consumer<byte[]> piece) {
        if (deflater == null && places.tryAcquire()) {
            deflater = newPacker();
        }
        if (deflater != null) {
            pack(deflater, bytes, piece);
            return;
        }
        for (int from = bytes.position(); from < bytes.limit(); from += SLICE_BYTES) {
            // The packer ends first, because handing on may wait for the client.
            List<byte[]> pieces = new ArrayList<>();
            ByteBuffer slice = bytes.slice(from, Math.min(SLICE_BYTES, bytes.limit() - from));
            Turns.runWhole(() -> {
                try (Deflater once = newPacker()) {
                    pack(once, slice, pieces::add);
                }
            });
            pieces.forEach(piece);
        }
    }

    private static Deflater newPacker() {
        return new Deflater(Deflater.DEFAULT_COMPRESSION, true);
    }

    private static void pack(Deflater packer, ByteBuffer bytes, Consumer<byte[]> piece) {
        packer.setInput(bytes);
        byte[] buffer = new byte[PIECE_BYTES];
        Supplier<Integer> next = () -> packer.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
        boolean isLarge = bytes.remaining() > PIECE_BYTES;
        int count;
        do {
            count = isLarge ? Turns.whole(next) : next.get();
            piece.accept(Arrays.copyOf(buffer, count));
        } while (count == buffer.length);
    }

    /** Gives back the 256 KiB that packing takes; the next bytes are packed without a look at those before. */
    void rest() {
        Deflater packer = deflater;
        deflater = null;
        if (packer != null) {
            packer.end();
            places.release();
        }
    }

    @Override
    public void close() {
        rest();
        inflater.end();
    }
}
