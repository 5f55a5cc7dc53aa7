package dev.agora.core.bootstrap.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Writes a Maildir with its folders (Maildir++): a message appears in {@code cur} when it is whole. */
final class MaildirTarget implements MailTarget {
    private final Path root;
    private Path folder;
    private MaildirFlags flags = MaildirFlags.none();
    private Given message = new Given("", List.of(), java.time.Instant.EPOCH, false);
    private OutputStream out = OutputStream.nullOutputStream();
    private LineFeeds lines = new LineFeeds(out, false);

    MaildirTarget(Path root) throws IOException {
        this.root = root;
        this.folder = root;
        create(root);
    }

    private static void create(Path folder) throws IOException {
        for (String part : List.of("tmp", "new", "cur")) {
            Files.createDirectories(folder.resolve(part));
        }
    }

    @Override
    public void mailbox(String name) throws IOException {
        flags.write(folder);
        flags = MaildirFlags.none();
        folder = name.equals("INBOX") ? root : root.resolve(FolderNames.ofMaildir(name));
        create(folder);
        if (!folder.equals(root)) {
            Files.writeString(folder.resolve("maildirfolder"), "");
        }
    }

    @Override
    public void begin(Given next) throws IOException {
        message = next;
        out = new BufferedOutputStream(Files.newOutputStream(temporary()));
        lines = new LineFeeds(out, next.isRegular());
    }

    private Path temporary() {
        return folder.resolve("tmp").resolve(uniqueName());
    }

    private String uniqueName() {
        return message.received().getEpochSecond() + ".V" + message.id() + ".agora";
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
        Files.move(temporary(), whole, StandardCopyOption.ATOMIC_MOVE);
        return lost;
    }

    @Override
    public void close() throws IOException {
        out.close();
        flags.write(folder);
    }
}
