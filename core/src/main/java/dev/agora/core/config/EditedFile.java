package dev.agora.core.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file that a person has saved. */
public final class EditedFile {
    private EditedFile() {}

    /** Its text in UTF-8, without the byte order mark that editors on Windows put first. @throws IOException also for another encoding */
    public static String read(Path file) throws IOException {
        String text = Files.readString(file);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
