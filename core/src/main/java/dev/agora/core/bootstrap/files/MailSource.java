package dev.agora.core.bootstrap.files;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Files that hold mail. Confined to the command that reads them. */
public interface MailSource {
    /** How much there is to read: octets of files, or messages. */
    long units();

    /** Reads all of it. @throws IOException when the reader fails; what cannot be read is told to it */
    void read(Reader reader) throws IOException;

    /** A Maildir with its folders. @throws IOException when it is none */
    static MailSource maildir(Path directory) throws IOException {
        return new MaildirSource(directory);
    }

    /** An mbox file, or a directory of such files. @throws IOException when there is none */
    static MailSource mbox(Path place) throws IOException {
        return new MboxSource(place);
    }

    /**
     * The mailboxes, flags and date that a file gives a message.
     *
     * @param mailboxes names in UTF-8 with {@code /} between levels; the inbox is {@code INBOX}
     * @param flags system flags and keywords
     * @param received when it came, if that is known
     * @param source names the message to the operator: a file, or a file and an offset
     */
    record Found(List<String> mailboxes, List<String> flags, Optional<Instant> received, String source) {
        /** Copies the lists. */
        public Found {
            mailboxes = List.copyOf(mailboxes);
            flags = List.copyOf(flags);
        }
    }

    /** Receives the mailboxes and messages of a source. Lines end with CRLF, whatever they ended with in the file. */
    interface Reader {
        /** There is a mailbox, perhaps without messages. */
        void mailbox(String name) throws IOException;

        /** A message begins; its bytes follow. */
        void begin(Found message) throws IOException;

        /** Bytes of the message. */
        void write(byte[] bytes, int offset, int count) throws IOException;

        /** The message is whole. */
        void end() throws IOException;

        /** Something was left out. */
        void leftOut(String source, String reason);

        /** So many units were read by now. */
        void reached(long units);
    }
}
