package dev.agora.core.store.rocks;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.rocksdb.CompressionType;

/**
 * Compares the checksums in one of RocksDB's {@code .blob} files, which hold most messages. RocksDB's own checks leave these files out, and reading them by key would
 * seek once for each message. The layout is version 1 of RocksDB's {@code blob_log_format.h}. Safe for all threads.
 */
final class BlobFileCheck {
    private static final int MAGIC = 0x00248F37;
    private static final int HEADER_BYTES = 30;

    /** Of a record: length of its key 8, of its value 8, expiry 8, checksum of these 4, checksum of key and value 4. */
    private static final int HEAD_BYTES = 32;

    private static final int FOOTER_BYTES = 32;
    private static final int CHECKSUM_MASK = 0xA282EAD8;
    private static final int BUFFER_BYTES = 256 * 1024;

    private BlobFileCheck() {}

    /** Whether all of the file is as it was written, for the column family of this number. A record that does not fit may be of a deleted message. */
    static boolean isSound(Path file, int family) throws IOException {
        try (InputStream input = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            byte[] header = new byte[HEADER_BYTES];
            numbers(header)
                    .putInt(MAGIC)
                    .putInt(1)
                    .putInt(family)
                    .put((byte) 0)
                    .put(CompressionType.LZ4_COMPRESSION.getValue());
            if (!Arrays.equals(header, input.readNBytes(HEADER_BYTES))) {
                return false;
            }
            long left = Files.size(file) - HEADER_BYTES - FOOTER_BYTES;
            while (left > 0) {
                byte[] head = input.readNBytes(HEAD_BYTES);
                if (!hasChecksumAt(head, 3 * Long.BYTES)) {
                    return false;
                }
                ByteBuffer fields = numbers(head);
                byte[] record = input.readNBytes(Math.toIntExact(fields.getLong() + fields.getLong()));
                if (checksum(record, 0, record.length) != fields.getInt(HEAD_BYTES - Integer.BYTES)) {
                    return false;
                }
                left -= HEAD_BYTES + record.length;
            }
            return left == 0 && hasChecksumAt(input.readNBytes(FOOTER_BYTES), FOOTER_BYTES - Integer.BYTES);
        }
    }

    private static ByteBuffer numbers(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether the checksum of the bytes before an offset stands at it. */
    private static boolean hasChecksumAt(byte[] bytes, int offset) {
        return numbers(bytes).getInt(offset) == checksum(bytes, 0, offset);
    }

    /** A CRC32C, masked as RocksDB stores it. */
    static int checksum(byte[] bytes, int offset, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, offset, length);
        return Integer.rotateRight((int) sum.getValue(), 15) + CHECKSUM_MASK;
    }
}
