package dev.agora.core.bootstrap.files;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** Files that mail is written to. Confined to the command that writes them. */
public interface MailTarget extends AutoCloseable {
    /** A new Maildir in a directory that is absent or empty. */
    static MailTarget maildir(Path directory) throws IOException {
        prepare(directory);
        return new MaildirTarget(directory);
    }

    /** New files {@code NAME.mbox} in a directory that is absent or empty. */
    static MailTarget mbox(Path directory) throws IOException {
        prepare(directory);
        return new MboxTarget(directory);
    }

    private static void prepare(Path directory) throws IOException {
        DurableFiles.createPrivateDirectory(directory);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            if (entries.iterator().hasNext()) {
                throw new IOException(directory + " is not empty; name a new directory, so that nothing is mixed up");
            }
        }
    }

    /** Messages follow that are in this mailbox. */
    void mailbox(String name) throws IOException;

    /** A message begins; its bytes follow. */
    void begin(Given message) throws IOException;

    /** Bytes of the message. */
    void write(byte[] bytes, int count) throws IOException;

    /** The message is whole. Returns keywords for which the files have no room. */
    Collection<String> end() throws IOException;

    /** The last message was written. */
    @Override
    void close() throws IOException;

    /**
     * A message on its way out.
     *
     * @param id unique in its mailbox
     * @param isRegular whether each CR and LF stands in a CRLF; only then may lines end with LF in the file
     */
    record Given(String id, List<String> flags, Instant received, boolean isRegular) {
        /** Copies the list. */
        public Given {
            flags = List.copyOf(flags);
        }
    }
}
