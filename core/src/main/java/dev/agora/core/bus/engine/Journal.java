package dev.agora.core.bus.engine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the latest sealed frames of one start of one node, for peers that missed some. Bounded in frames and bytes; the
 * oldest frames are dropped first. The bytes are shared and must not be changed. Pure; confined to its owner's lane.
 */
public final class Journal {
    private final int maxFrames;
    private final long maxBytes;
    private final LinkedHashMap<Long, byte[]> frames = new LinkedHashMap<>();
    private long bytes;

    /** Keeps at most {@code maxFrames} frames and {@code maxBytes} bytes. */
    public Journal(int maxFrames, long maxBytes) {
        this.maxFrames = maxFrames;
        this.maxBytes = maxBytes;
    }

    /** Keeps a frame, in place of an earlier one of this sequence, and drops the first ones beyond the bounds. */
    public void add(long sequence, byte[] frame) {
        byte[] before = frames.remove(sequence);
        bytes += frame.length - (before == null ? 0 : before.length);
        frames.put(sequence, frame);
        while (frames.size() > maxFrames || bytes > maxBytes) {
            dropFirst();
        }
    }

    /** Drops the frame that came first; returns its bytes, 0 when there was none. */
    int dropFirst() {
        Map.Entry<Long, byte[]> first = frames.pollFirstEntry();
        int dropped = first == null ? 0 : first.getValue().length;
        bytes -= dropped;
        return dropped;
    }

    /** Bytes kept now. */
    long bytes() {
        return bytes;
    }

    /**
     * Frames from {@code from} to {@code to}, inclusive, in order and without holes, up to {@code maxAnswerBytes}; fewer when the rest does
     * not fit, none when the first one is gone.
     */
    public List<byte[]> range(long from, long to, long maxAnswerBytes) {
        List<byte[]> found = new ArrayList<>();
        long size = 0;
        for (long sequence = from; sequence <= to; sequence++) {
            byte[] frame = frames.get(sequence);
            size += frame == null ? 0 : frame.length;
            if (frame == null || size > maxAnswerBytes) {
                break;
            }
            found.add(frame);
        }
        return found;
    }
}
