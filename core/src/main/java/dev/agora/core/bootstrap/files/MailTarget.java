package dev.agora.core.bootstrap.files;

import dev.agora.core.model.UidSet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * Files that the mail of one account is written to. They may hold an earlier export of that account, finished or killed; then only messages that they lack are
 * added. Confined to the command that writes them.
 */
public interface MailTarget extends AutoCloseable {
    /** So many messages are written before they are saved to the disk; a kill costs at most their work. */
    int MOST_UNSAVED = 500;

    /** A Maildir. @throws IOException when the directory holds anything but such an export of the account, or another export is writing there */
    static MailTarget maildir(Path directory, String address) throws IOException {
        return new MaildirTarget(directory, ExportJournal.open(directory, address + " --maildir"));
    }

    /** Files {@code NAME.mbox}. @throws IOException as {@link #maildir} does */
    static MailTarget mbox(Path directory, String address) throws IOException {
        return new MboxTarget(directory, ExportJournal.open(directory, address + " --mbox"));
    }

    /** Finishes the mailbox before, and says whether messages of this one may follow. */
    Place mailbox(String name, long uidValidity) throws IOException;

    /** A message begins; its bytes follow. */
    void begin(Given message) throws IOException;

    /** Bytes of the message. */
    void write(byte[] bytes, int count) throws IOException;

    /** The message is whole. Returns keywords for which the files have no room. */
    Collection<String> end() throws IOException;

    /** Saves all messages to the disk, where a mail program finds them. */
    void finish() throws IOException;

    /** Releases the files. The next export writes again what was not saved. */
    @Override
    void close() throws IOException;

    /** What is found where a mailbox is to be written. */
    sealed interface Place {
        /** Messages may be added; those with these UIDs are there already. */
        record Open(UidSet present) implements Place {}

        /** The mailbox cannot be written there; what is there stays as it is. */
        record Taken(String reason) implements Place {
            /** For a mailbox whose name no file can have. */
            static Taken badName() {
                return new Taken(
                        "its name is too long for a file, or has an empty level; rename the mailbox, and run the export again");
            }

            /** For files that an earlier mailbox of the same name was written to. Its UIDs say nothing of the present one. */
            static Taken byEarlierMailbox(Path path) {
                return new Taken(path + " holds an earlier mailbox of this name, or one from before a restore;"
                        + " move it away, or name a new directory");
            }
        }
    }

    /**
     * A message on its way out.
     *
     * @param isRegular whether each CR and LF stands in a CRLF; only then may lines end with LF in the file
     */
    record Given(long uid, List<String> flags, Instant received, boolean isRegular) {
        /** Copies the list. */
        public Given {
            flags = List.copyOf(flags);
        }
    }
}
