package dev.agora.core.crypto;

import java.util.HexFormat;

/** Tells cluster keys apart, for people and in gossip. Derived from the key, which it does not give away; shown as 8 hexadecimal digits. */
public record KeyFingerprint(int value) {
    private static final int DIGITS = 8;

    /** Reads what an operator typed. @throws IllegalArgumentException when it is no fingerprint; it does not quote the text, which may be the key itself */
    public static KeyFingerprint parse(String text) {
        try {
            if (text.length() == DIGITS) {
                return new KeyFingerprint(HexFormat.fromHexDigits(text));
            }
        } catch (IllegalArgumentException malformed) {
            // The message below holds for it too.
        }
        throw new IllegalArgumentException(
                "a text of " + text.length() + " characters names no key: a key is named by its fingerprint of "
                        + DIGITS + " digits, which 'agora cluster key list' shows");
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(value);
    }
}
