package dev.agora.core.bootstrap.files;

import dev.agora.core.bootstrap.files.ExportJournal.Saved;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Writes a file {@code NAME.mbox} for each mailbox; levels of its name are directories. Lines are quoted as mboxrd does, so that nothing is lost. While a file
 * grows it is named {@code NAME.mbox.part}, and a later export cuts such a file back to the length that the journal knows. No other file is ever cut.
 */
final class MboxTarget implements MailTarget {
    static final String PART = ".part";
    private static final byte[] FROM = MboxSeparator.FROM.getBytes(StandardCharsets.US_ASCII);

    private final Path root;
    private final ExportJournal journal;
    private final List<Long> unsaved = new ArrayList<>();
    private String mailbox = "";
    private long uidValidity;
    private boolean isGrowing;
    private OutputStream out = OutputStream.nullOutputStream();
    private Quoting quoting = new Quoting(out);
    private LineFeeds lines = new LineFeeds(quoting, false);

    MboxTarget(Path root, ExportJournal journal) {
        this.root = root;
        this.journal = journal;
    }

    @Override
    public Place mailbox(String name, long validity) throws IOException {
        finish();
        if (!FolderNames.fits(FolderNames.ofMbox(name) + PART)) {
            return Place.Taken.badName();
        }
        mailbox = name;
        uidValidity = validity;
        boolean isWhole = Files.exists(whole());
        if (!isWhole && !Files.exists(part())) {
            create();
        }
        Path file = isWhole ? whole() : part();
        Optional<Saved> known = journal.of(name);
        if (known.isEmpty() || !fits(known.get(), isWhole)) {
            return new Place.Taken(file + " is not as an export has left it; move it away, or name a new directory");
        }
        Saved saved = known.get();
        if (saved.uidValidity() != validity) {
            return Place.Taken.byEarlierMailbox(file);
        }
        if (!isWhole) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(saved.octets());
            }
            grow();
        }
        return new Place.Open(saved.uids());
    }

    private Path whole() {
        return root.resolve(FolderNames.ofMbox(mailbox));
    }

    private Path part() {
        return root.resolve(FolderNames.ofMbox(mailbox) + PART);
    }

    private boolean fits(Saved saved, boolean isWhole) throws IOException {
        return isWhole
                ? Files.size(whole()) == saved.octets() && !Files.exists(part())
                : Files.size(part()) >= saved.octets();
    }

    private void create() throws IOException {
        journal.add(mailbox, new Saved(uidValidity, 0, UidSet.EMPTY));
        Files.createDirectories(part().toAbsolutePath().getParent());
        Files.createFile(part(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Path made = root;
        for (Path level : Path.of(FolderNames.ofMbox(mailbox))) {
            DurableFiles.sync(made);
            made = made.resolve(level);
        }
    }

    private void grow() throws IOException {
        out = new BufferedOutputStream(Files.newOutputStream(part(), StandardOpenOption.APPEND));
        isGrowing = true;
    }

    @Override
    public void begin(Given message) throws IOException {
        if (!isGrowing) {
            DurableFiles.syncParent(Files.move(whole(), part()));
            grow();
        }
        unsaved.add(message.uid());
        String begin = MboxSeparator.line(message.received()) + MboxHeader.lines(message.flags());
        out.write(begin.getBytes(StandardCharsets.ISO_8859_1));
        quoting = new Quoting(out);
        lines = new LineFeeds(quoting, message.isRegular());
    }

    @Override
    public void write(byte[] bytes, int count) throws IOException {
        lines.write(bytes, count);
    }

    @Override
    public Collection<String> end() throws IOException {
        quoting.finish();
        out.write('\n');
        if (unsaved.size() == MOST_UNSAVED) {
            save();
        }
        return List.of();
    }

    private void save() throws IOException {
        out.flush();
        DurableFiles.sync(part());
        UidSet uids = UidSet.of(unsaved.stream().mapToLong(Long::longValue).toArray());
        journal.add(mailbox, new Saved(uidValidity, Files.size(part()), uids));
        unsaved.clear();
    }

    @Override
    public void finish() throws IOException {
        if (isGrowing) {
            save();
            out.close();
            DurableFiles.syncParent(Files.move(part(), whole()));
            isGrowing = false;
        }
    }

    @Override
    public void close() throws IOException {
        try (journal) {
            out.close();
        }
    }

    /** Puts {@code >} before each line that begins with any number of them and {@code From}. */
    private static final class Quoting extends OutputStream {
        private final OutputStream out;
        /** Quotes at the begin of the line that were not written yet. */
        private int quotes;
        /** How much of {@link #FROM} the line has behind them; -1 when it is another line. */
        private int matched;

        private boolean isAtBegin = true;

        Quoting(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int next) throws IOException {
            isAtBegin = next == '\n';
            if (matched >= 0) {
                if (matched == 0 && next == '>') {
                    quotes++;
                    return;
                }
                if (next == FROM[matched]) {
                    matched++;
                    if (matched == FROM.length) {
                        quotes++;
                        release();
                    }
                    return;
                }
                release();
            }
            out.write(next);
            if (next == '\n') {
                matched = 0;
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            int at = offset;
            int end = offset + count;
            while (at < end) {
                if (matched >= 0) {
                    write(bytes[at++]);
                } else {
                    int from = at;
                    while (at < end && bytes[at] != '\n') {
                        at++;
                    }
                    out.write(bytes, from, at - from);
                    if (at < end) {
                        write(bytes[at++]);
                    }
                }
            }
        }

        /** Writes what was held back of the line. */
        private void release() throws IOException {
            for (int quote = 0; quote < quotes; quote++) {
                out.write('>');
            }
            out.write(FROM, 0, matched);
            quotes = 0;
            matched = -1;
        }

        /** Ends the last line. */
        void finish() throws IOException {
            if (matched >= 0) {
                release();
            }
            if (!isAtBegin) {
                out.write('\n');
            }
        }
    }
}
