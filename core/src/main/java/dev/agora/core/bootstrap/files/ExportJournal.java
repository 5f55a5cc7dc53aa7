package dev.agora.core.bootstrap.files;

import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file that marks a directory as the export of one account, and is locked while an export runs. Its first line names the account and the form. Each other line,
 * {@code UIDVALIDITY OCTETS UIDS MAILBOX}, says that an mbox file has grown to a length by these messages; a length of 0 begins the file anew. A folder of a Maildir has only
 * such a beginning. Confined to the command that exports.
 */
final class ExportJournal implements AutoCloseable {
    private static final String FILE = "agora-export.dat";
    private static final String HEAD = "1 agora export ";

    private final FileChannel channel;
    private final Map<String, Saved> mailboxes = new HashMap<>();

    private ExportJournal(FileChannel channel) {
        this.channel = channel;
    }

    /** The messages that the first {@code octets} of an mbox file hold. */
    record Saved(long uidValidity, long octets, UidSet uids) {}

    /** Opens the journal of the export that {@code subject} names, or begins it in a directory that is absent or empty. */
    static ExportJournal open(Path directory, String subject) throws IOException {
        Path file = directory.resolve(FILE);
        if (Files.isDirectory(directory)
                && !Files.exists(file)
                && !DurableFiles.entries(directory).isEmpty()) {
            throw new IOException(directory + " is not empty; name a new directory, so that nothing is mixed up");
        }
        Links.requireNoneIn(directory, "*");
        DurableFiles.createPrivateDirectory(directory);
        ExportJournal journal = new ExportJournal(
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        try {
            if (!DurableFiles.tryLock(journal.channel)) {
                throw new IOException("another export is writing to " + directory);
            }
            journal.read(file, HEAD + subject);
            DurableFiles.syncParent(file);
            DurableFiles.syncParent(directory.toRealPath());
            return journal;
        } catch (IOException failed) {
            journal.close();
            throw failed;
        }
    }

    /** Reads through the locked channel: closing another one on the same file would release the lock. */
    private void read(Path file, String head) throws IOException {
        String text = new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        if ((head + "\n").startsWith(text)) {
            channel.position(0);
            append(head);
            return;
        }
        String earlier = head.replaceFirst(" #[0-9]+", ""); // Earlier versions did not write the id of the account.
        if (!text.startsWith(head + "\n") && !text.startsWith(earlier + "\n")) {
            throw new IOException(file + " is of an export of another account or form; name a new directory");
        }
        String whole = text.substring(0, text.lastIndexOf('\n') + 1); // A crash may have left half a line.
        for (String line : whole.lines().skip(1).toList()) {
            try {
                List<String> words = List.of(line.split(" ", 4));
                remember(
                        words.get(3),
                        new Saved(
                                Long.parseLong(words.get(0)),
                                Long.parseLong(words.get(1)),
                                UidSet.parse(words.get(2))));
            } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
                throw new IOException(file + " is damaged; name a new directory", malformed);
            }
        }
        channel.truncate(whole.getBytes(StandardCharsets.UTF_8).length);
    }

    /** What the file of a mailbox holds; empty when no export has begun it. */
    Optional<Saved> of(String mailbox) {
        return Optional.ofNullable(mailboxes.get(mailbox));
    }

    /** Notes durably that the file of a mailbox has a new length, and which messages were added. */
    void add(String mailbox, Saved more) throws IOException {
        append(more.uidValidity + " " + more.octets + " " + more.uids + " " + mailbox);
        remember(mailbox, more);
    }

    private void remember(String mailbox, Saved more) {
        UidSet before =
                more.octets == 0 ? UidSet.EMPTY : of(mailbox).map(Saved::uids).orElse(UidSet.EMPTY);
        mailboxes.put(mailbox, new Saved(more.uidValidity, more.octets, before.or(more.uids)));
    }

    private void append(String line) throws IOException {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(line + "\n");
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        channel.force(true);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
