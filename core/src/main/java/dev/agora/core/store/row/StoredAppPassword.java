package dev.agora.core.store.row;

import dev.agora.core.model.ObjectKind;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;

/**
 * The value of an object of the kind {@link ObjectKind#APP_PASSWORD}.
 *
 * @param name what the administrator calls it; unique in its account
 * @param created when it was made; whole seconds are stored
 * @param hash SHA-256 of the password, in hexadecimal
 */
public record StoredAppPassword(String name, Instant created, String hash) {
    /** How many app passwords an account may have. */
    public static final int MOST = 50;

    private static final byte VERSION = 1;
    private static final int HASH_BYTES = 32;

    /** The bytes that are stored: version 1, seconds since 1970 in 8 bytes, the hash in 32, the name in UTF-8. */
    public byte[] encode() {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Byte.BYTES + Long.BYTES + HASH_BYTES + text.length)
                .put(VERSION)
                .putLong(created.getEpochSecond())
                .put(HexFormat.of().parseHex(hash))
                .put(text)
                .array();
    }

    /** Reads what {@link #encode} wrote. */
    public static StoredAppPassword decode(byte[] value) {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        byte version = bytes.get();
        if (version != VERSION) {
            throw new IllegalArgumentException("an app password must have version " + VERSION + ", was " + version);
        }
        Instant created = Instant.ofEpochSecond(bytes.getLong());
        byte[] hash = new byte[HASH_BYTES];
        bytes.get(hash);
        return new StoredAppPassword(
                StandardCharsets.UTF_8.decode(bytes).toString(),
                created,
                HexFormat.of().formatHex(hash));
    }
}
