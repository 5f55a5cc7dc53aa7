package dev.agora.core.bootstrap.files;

import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes a Maildir with its folders (Maildir++). A message appears in {@code cur} when it is whole on the disk. Its name holds UIDVALIDITY and UID, so the
 * folder itself tells a later export which messages it has, even after a mail program has changed their flags.
 */
final class MaildirTarget implements MailTarget {
    private static final Pattern OWN = Pattern.compile("-?\\d+\\.V(\\d{1,10})U(\\d{1,10})\\.agora\\b");

    private final Path root;
    private final ExportJournal journal;
    /** Whole messages in {@code tmp}, each with its place in {@code cur}. */
    private final Map<Path, Path> unsaved = new LinkedHashMap<>();

    private Path folder;
    private long uidValidity;
    private MaildirFlags flags = MaildirFlags.none();
    private Given message = new Given(0, List.of(), Instant.EPOCH, false);
    private OutputStream out = OutputStream.nullOutputStream();
    private LineFeeds lines = new LineFeeds(out, false);

    MaildirTarget(Path root, ExportJournal journal) {
        this.root = root;
        this.journal = journal;
        this.folder = root;
    }

    @Override
    public Place mailbox(String name, long validity) throws IOException {
        finish();
        if (!FolderNames.fits(FolderNames.ofMaildir(name))) {
            return Place.Taken.badName();
        }
        uidValidity = validity;
        folder = name.equals("INBOX") ? root : root.resolve(FolderNames.ofMaildir(name));
        create();
        flags = MaildirFlags.read(folder);
        boolean isOwnFolder = journal.of(name)
                .filter(saved -> saved.uidValidity() == validity)
                .isPresent();
        UidSet.Builder present = new UidSet.Builder();
        for (String part : List.of("tmp", "new", "cur")) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve(part))) {
                for (Path file : files) {
                    Matcher own = OWN.matcher(file.getFileName().toString());
                    if (!own.lookingAt()) {
                        continue;
                    }
                    if (part.equals("tmp")) {
                        Files.delete(file);
                    } else if (Long.parseLong(own.group(1)) == validity) {
                        present.add(Long.parseLong(own.group(2)));
                    } else if (!isOwnFolder) { // Else a mail program has moved it here.
                        return Place.Taken.byEarlierMailbox(folder);
                    }
                }
            }
        }
        if (!isOwnFolder) {
            journal.add(name, new ExportJournal.Saved(validity, 0, UidSet.EMPTY));
        }
        return new Place.Open(present.build());
    }

    private void create() throws IOException {
        for (String part : List.of("tmp", "new", "cur")) {
            DurableFiles.createPrivateDirectory(folder.resolve(part));
        }
        Path mark = folder.resolve("maildirfolder");
        if (!folder.equals(root) && !Files.exists(mark)) {
            Files.createFile(mark);
        }
        DurableFiles.sync(folder);
        DurableFiles.sync(root);
    }

    @Override
    public void begin(Given next) throws IOException {
        message = next;
        out = new BufferedOutputStream(Files.newOutputStream(temporary(), StandardOpenOption.CREATE_NEW));
        lines = new LineFeeds(out, next.isRegular());
    }

    private Path temporary() {
        return folder.resolve("tmp").resolve(uniqueName());
    }

    private String uniqueName() {
        return message.received().getEpochSecond() + ".V" + uidValidity + "U" + message.uid() + ".agora";
    }

    @Override
    public void write(byte[] bytes, int count) throws IOException {
        lines.write(bytes, count);
    }

    @Override
    public Collection<String> end() throws IOException {
        out.close();
        List<String> lost = new ArrayList<>();
        Path whole = folder.resolve("cur").resolve(uniqueName() + ":2," + flags.letters(message.flags(), lost));
        Files.setLastModifiedTime(temporary(), FileTime.from(message.received()));
        unsaved.put(temporary(), whole);
        if (unsaved.size() == MOST_UNSAVED) {
            finish();
        }
        return lost;
    }

    @Override
    public void finish() throws IOException {
        if (unsaved.isEmpty()) {
            return;
        }
        flags.write(folder); // Before any name has a letter that stands for a new keyword.
        DurableFiles.syncAll(unsaved.keySet());
        for (Map.Entry<Path, Path> file : unsaved.entrySet()) {
            Files.move(file.getKey(), file.getValue());
        }
        DurableFiles.sync(folder.resolve("cur"));
        unsaved.clear();
    }

    @Override
    public void close() throws IOException {
        try (journal) {
            out.close();
        }
    }
}
