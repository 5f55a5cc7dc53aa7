package dev.agora.core.wire.jmap.draft;

import dev.agora.core.mail.Spool;
import dev.agora.core.mime.Slice;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Turns;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import org.apache.james.mime4j.codec.EncoderUtil;

/** Writes a message as MIME, so that any server takes it: lines of at most 998 octets, all of them US-ASCII but within messages. */
final class DraftWriter {
    private static final int LONGEST_LINE = 998;
    private static final int PIECE = 57 * 1024; // Whole lines of Base64.

    private final OutputStream out;
    private final RandomSource random;

    DraftWriter(Spool target, RandomSource random) {
        this.out = target.output();
        this.random = random;
    }

    /** Writes fields, then a part with its own. */
    void write(String fields, DraftPart part) {
        Turns.next();
        try {
            // A multipart continues its last field with the boundary.
            text(fields + (part instanceof DraftPart.Multipart ? part.fields().stripTrailing() : part.fields()));
            switch (part) {
                case DraftPart.Text(var _, String value) -> body(value.replaceAll("\\r\\n?|\\n", "\r\n"));
                case DraftPart.Stored(var _, Slice bytes, boolean isMessage) -> stored(bytes, isMessage);
                case DraftPart.Multipart parts -> multipart(parts);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException("a spool does not fail", impossible);
        }
    }

    private void text(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void body(String value) throws IOException {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        int others = 0;
        int line = 0;
        int longest = 0;
        for (byte octet : bytes) {
            others += octet <= 0 ? 1 : 0;
            line = octet == '\n' ? 0 : line + 1;
            longest = Math.max(longest, line);
        }
        if (others == 0 && longest <= LONGEST_LINE) {
            encoding("7bit");
            out.write(bytes);
        } else if (others > bytes.length / 6 || value.endsWith(" ") || value.endsWith("\t")) {
            // The encoder of quoted-printable would leave a last blank bare, and readers drop that.
            encoding("base64");
            out.write(Base64.getMimeEncoder().encode(bytes));
        } else {
            encoding("quoted-printable");
            EncoderUtil.encodeQ(new ByteArrayInputStream(bytes), out);
        }
    }

    private void encoding(String name) throws IOException {
        text("Content-Transfer-Encoding: " + name + "\r\n\r\n");
    }

    /** A message within a message may not be encoded again (RFC 2046 §5.2.1). */
    private void stored(Slice bytes, boolean isMessage) throws IOException {
        encoding(isMessage ? "8bit" : "base64");
        for (int from = 0; from < bytes.size(); from += PIECE) {
            Turns.next();
            byte[] piece = bytes.toByteArray(from, Math.min(PIECE, bytes.size() - from));
            if (!isMessage && from > 0) {
                text("\r\n");
            }
            out.write(isMessage ? piece : Base64.getMimeEncoder().encode(piece));
        }
    }

    private void multipart(DraftPart.Multipart multipart) throws IOException {
        // Neither Base64 nor quoted-printable text has "=_".
        String boundary = "=_" + HexFormat.of().formatHex(random.bytes(16));
        text(";\r\n\tboundary=\"" + boundary + "\"\r\n\r\n");
        for (DraftPart part : multipart.parts()) {
            text("--" + boundary + "\r\n");
            write("", part);
            text("\r\n");
        }
        text("--" + boundary + "--\r\n");
    }
}
