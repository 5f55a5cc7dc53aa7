package dev.agora.core.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file that a person has saved. */
public final class EditedFile {
    private EditedFile() {}

    /** Thrown for another encoding, such as the UTF-16 that Windows PowerShell writes. */
    public static final class NotUtf8Exception extends IOException {
        private static final long serialVersionUID = 1L;

        NotUtf8Exception(Throwable cause) {
            super("it is not in UTF-8; save it in that encoding", cause);
        }
    }

    /** The {@link #text} of a file. */
    public static String read(Path file) throws IOException {
        return text(Files.readAllBytes(file));
    }

    /** The text in UTF-8, without the byte order mark that editors on Windows put first. */
    public static String text(byte[] saved) throws NotUtf8Exception {
        String text;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(saved))
                    .toString();
        } catch (CharacterCodingException other) {
            throw new NotUtf8Exception(other);
        }
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
