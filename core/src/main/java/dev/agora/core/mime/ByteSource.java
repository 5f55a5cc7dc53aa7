package dev.agora.core.mime;

/** Bytes that nobody changes, of which a {@link Slice} shows a range. */
abstract sealed class ByteSource permits MessageBytes, DecodedBytes {
    abstract int size();

    abstract void copy(int from, byte[] target, int offset, int count);
}
