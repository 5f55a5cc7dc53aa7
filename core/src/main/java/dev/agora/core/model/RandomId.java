package dev.agora.core.model;

import java.util.HexFormat;
import java.util.function.BiFunction;

/** An id of 128 random bits. It prints as 32 hexadecimal digits, and ids of one type are ordered as unsigned numbers. */
public interface RandomId<T extends RandomId<T>> extends Comparable<T> {
    /** Number of bytes in binary form, big-endian. */
    int BYTES = 16;

    /** The upper 64 bits. */
    long high();

    /** The lower 64 bits. */
    long low();

    /** The 32 digits. */
    default String hex() {
        return HexFormat.of().toHexDigits(high()) + HexFormat.of().toHexDigits(low());
    }

    @Override
    default int compareTo(T other) {
        int highs = Long.compareUnsigned(high(), other.high());
        return highs != 0 ? highs : Long.compareUnsigned(low(), other.low());
    }

    /** Reads what {@link #hex()} wrote. @throws IllegalArgumentException when it is not 32 hexadecimal digits */
    static <T> T parse(String text, BiFunction<Long, Long, T> ofHalves) {
        if (text.length() != 2 * BYTES) {
            throw new IllegalArgumentException("an id must be 32 hexadecimal digits, was '" + text + "'");
        }
        return ofHalves.apply(
                HexFormat.fromHexDigitsToLong(text, 0, BYTES), HexFormat.fromHexDigitsToLong(text, BYTES, 2 * BYTES));
    }
}
