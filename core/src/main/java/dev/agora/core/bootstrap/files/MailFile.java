package dev.agora.core.bootstrap.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/** Opens a file or a pipe that holds mail. Its first bytes say whether it is packed: Dovecot compresses and encrypts files under their usual names. */
final class MailFile {
    private static final int HEAD_BYTES = 16;
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final String GZIP = "\u001f\u008b";
    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";
    private static final Map<String, String> PACKED = Map.of(
            "(\u00b5/\u00fd", "compressed with zstd",
            "BZh", "compressed with bzip2",
            "\u00fd7zXZ", "compressed with xz",
            "Dovecot-LZ4", "compressed with LZ4",
            "PK\u0003\u0004", "a ZIP archive",
            "CRYPTED\u0003", "encrypted by Dovecot");

    private MailFile() {}

    /**
     * The bytes of a file, unpacked if it is gzip, and without a byte order mark.
     *
     * @throws IOException when it cannot be opened, or is packed in another way; {@link #reason} has the words
     */
    static InputStream open(Path file) throws IOException {
        PushbackInputStream input = new PushbackInputStream(Files.newInputStream(file), HEAD_BYTES);
        try {
            byte[] first = input.readNBytes(HEAD_BYTES);
            String head = new String(first, StandardCharsets.ISO_8859_1);
            for (Map.Entry<String, String> packed : PACKED.entrySet()) {
                if (head.startsWith(packed.getKey())) {
                    throw new IOException(packed.getValue()
                            + ": unpack it first; docs/moving-mail.md says how 'doveadm backup' does that");
                }
            }
            int from = head.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length() : 0;
            input.unread(first, from, first.length - from);
            return head.startsWith(GZIP) ? new WholeGzip(input) : input;
        } catch (IOException failed) {
            input.close();
            throw failed;
        }
    }

    /** Why a file is left out, in words for the operator. */
    static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "it was moved or removed meanwhile: run the import again";
            case AccessDeniedException _ -> "this user may not read it";
            default -> "it cannot be read (" + failure.getMessage() + ")";
        };
    }

    /** The JDK ends without a word where a further member of the file has a damaged header, or is plain text. */
    private static final class WholeGzip extends GZIPInputStream {
        private static final int TRAILER_BYTES = 8;

        WholeGzip(InputStream packed) throws IOException {
            super(packed, BUFFER_BYTES);
        }

        @Override
        public int read(byte[] target, int offset, int most) throws IOException {
            int count = super.read(target, offset, most);
            if (count < 0 && hasRest()) {
                throw new IOException("something follows its gzip data");
            }
            return count;
        }

        /** Zeros are padding. */
        private boolean hasRest() throws IOException {
            return IntStream.range(len - inf.getRemaining() + TRAILER_BYTES, len)
                            .anyMatch(at -> buf[at] != 0)
                    || in.read() > 0;
        }
    }
}
