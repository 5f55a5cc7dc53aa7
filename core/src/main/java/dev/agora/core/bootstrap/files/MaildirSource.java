package dev.agora.core.bootstrap.files;

import dev.agora.core.mime.MailDates;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Maildir: the inbox in {@code cur} and {@code new}, or in a folder {@code INBOX}. Further folders are {@code .NAME}, whose levels dots part (Maildir++), or
 * directories within directories (mbsync, offlineimap, Dovecot's {@code LAYOUT=fs}). Its units are messages.
 * The names of one folder's files are in memory, so that messages come in the order of their names, which begin with the time.
 */
final class MaildirSource implements MailSource {
    private static final Pattern MANGLED = Pattern.compile("[0-9A-Z_]{1,6}~[0-9A-Z](\\.[0-9A-Z_]{1,3})?");

    private static final int CHUNK_BYTES = 64 * 1024;
    /** In the order in which a server moves a message, so that it cannot slip between two listings. */
    private static final List<String> PARTS = List.of("new", "cur");

    private static final Pattern MESSAGE = Pattern.compile("/(cur|new|tmp)/[^/]*$");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final Path root;
    private final FileTree tree;

    /** Maildirs of their own below the root. */
    private final List<Path> others;

    /** Each folder with the number of its messages at the start. */
    private final Map<Path, Integer> folders = new LinkedHashMap<>();

    private final byte[] chunk = new byte[CHUNK_BYTES];
    private long reached;

    MaildirSource(Path directory) throws IOException {
        // Without an inbox it may be the directory of all users, whose mail must not go into one account.
        if (Stream.of("", "INBOX", "Inbox", "inbox").map(directory::resolve).noneMatch(MaildirSource::isFolder)) {
            // Says so when it is absent, or closed to this user.
            directory.getFileSystem().provider().checkAccess(directory, AccessMode.READ);
            throw new IOException(directory + " is no Maildir: it has no directory 'cur', 'new' or 'INBOX/cur'");
        }
        if (Stream.of("INBOX.msf", "Inbox.msf", "../" + directory.getFileName() + ".msf")
                .map(directory::resolve)
                .anyMatch(Files::exists)) {
            throw new IOException(directory
                    + " is Thunderbird's store with a file for each message, whose flags and subfolders are not a Maildir's:"
                    + " let Thunderbird convert it to mbox in the account's settings, and give --mbox");
        }
        root = directory;
        tree = new FileTree(directory, MaildirSource::isPart);
        others = tree.find(this::isAnotherRoot);
        for (Path folder : tree.find(MaildirSource::isFolder)) {
            if (others.stream().noneMatch(folder::startsWith)) {
                folders.put(folder, requireUnmangled(files(folder)).size());
            }
        }
    }

    /** Samba shortens a name that has a colon, as to 1K2F9A~Q. All mail would come in unread, and no later run changes flags. */
    private static List<Path> requireUnmangled(List<Path> files) throws IOException {
        for (Path file : files) {
            if (MANGLED.matcher(String.valueOf(file.getFileName())).matches()) {
                throw new IOException(
                        file
                                + " has a name that a Windows share has shortened, so its flags are lost: copy the Maildir by tar or rsync on its server");
            }
        }
        return files;
    }

    /** Some hosting panels keep the Maildirs of a domain's users inside that of its owner. Dovecot and Courier have these files at a root only. */
    private boolean isAnotherRoot(Path directory) {
        String name = String.valueOf(directory.getFileName());
        return !directory.equals(root)
                && !name.startsWith(".")
                && !name.equalsIgnoreCase("INBOX")
                && Stream.of("dovecot-uidvalidity", "maildirsize")
                        .map(directory::resolve)
                        .anyMatch(Files::isRegularFile);
    }

    /** One part is enough: some archives drop empty directories. */
    private static boolean isFolder(Path directory) {
        return PARTS.stream().map(directory::resolve).anyMatch(MaildirSource::isPart);
    }

    /** Users of mutt and procmail keep both kinds in one tree. A single message may begin as an mbox does. */
    private static boolean isMbox(Path file) {
        return Files.isRegularFile(file)
                && Files.isReadable(file)
                && !MESSAGE.matcher(file.toString()).find()
                && MboxSource.isMbox(file);
    }

    /** Whether a directory holds messages, and is not a folder that its user has called "new". */
    private static boolean isPart(Path directory) {
        return PARTS.stream().anyMatch(directory::endsWith)
                && Files.isDirectory(directory)
                && !Files.isDirectory(directory.resolve("cur"));
    }

    private static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String part : PARTS) {
            Path directory = folder.resolve(part);
            // The tree tells of those that are left out.
            if (Files.isDirectory(directory) && Files.isReadable(directory) && !Links.isForeign(directory)) {
                // A part that is also a folder has other files and folders in it. Names of messages begin with a time.
                boolean isPlain = isPart(directory);
                try (DirectoryStream<Path> entries =
                        Files.newDirectoryStream(directory, isPlain ? "[!.]*" : "[0-9]*")) {
                    for (Path entry : entries) {
                        if (isPlain || !Files.isDirectory(entry)) {
                            files.add(entry);
                        }
                    }
                }
            }
        }
        return files;
    }

    /** Files in the order of their names. Numbers in them compare by their values, for writers do not pad their counters. */
    private static List<Path> inOrder(List<Path> files) {
        return files.stream()
                .map(file -> Map.entry(sortKey(file), file))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The name, with the length of each number before its digits. */
    private static String sortKey(Path file) {
        return NUMBER.matcher(file.getFileName().toString())
                .replaceAll(number ->
                        Matcher.quoteReplacement("0" + (char) number.group().length() + number.group()));
    }

    @Override
    public long units() {
        return folders.values().stream().mapToLong(Integer::longValue).sum();
    }

    @Override
    public void read(Reader reader) throws IOException {
        tree.tellUnreadable(reader);
        others.forEach(other -> reader.leftOut(
                other.toString(), "it is a Maildir of its own, perhaps another user's: import it by itself"));
        for (Path file : tree.find(MaildirSource::isMbox)) {
            reader.leftOut(file.toString(), "it seems to be an mbox: import it with --mbox");
        }
        for (Path folder : folders.keySet()) {
            if (!Files.exists(folder)) {
                reader.leftOut(folder.toString(), MailFile.reason(new NoSuchFileException(folder.toString())));
                continue;
            }
            String mailbox = FolderNames.decode(FolderNames.below(root, folder).stream()
                    .flatMap(name -> name.startsWith(".") ? Stream.of(name.split("\\.", -1)) : Stream.of(name)));
            reader.mailbox(mailbox);
            List<Path> files = inOrder(files(folder));
            if (files.size() < folders.getOrDefault(folder, 0)) { // They may be in a folder that was read already.
                reader.leftOut(
                        folder.toString(), "some of its mail was moved or removed meanwhile: run the import again");
            }
            MaildirFlags flags = MaildirFlags.read(folder, files, reader);
            for (Path file : files) {
                read(file, mailbox, flags, reader);
                reader.reached(++reached);
            }
        }
    }

    private void read(Path file, String mailbox, MaildirFlags flags, Reader reader) throws IOException {
        InputStream opened;
        BasicFileAttributes attributes;
        try {
            attributes = Files.readAttributes(file, BasicFileAttributes.class);
            if (!attributes.isRegularFile() || attributes.size() == 0) {
                reader.leftOut(file.toString(), attributes.isRegularFile() ? "it is empty" : "it is no file");
                return;
            }
            if (Links.isForeign(file)) {
                reader.leftOut(file.toString(), Links.FOREIGN);
                return;
            }
            opened = openWhole(file);
        } catch (IOException unreadable) {
            reader.leftOut(file.toString(), MailFile.reason(unreadable));
            return;
        }
        try (opened) {
            List<String> found = flags.of(file.getFileName().toString());
            Instant received = MailDates.writable(attributes.lastModifiedTime().toInstant());
            reader.begin(new Found(List.of(mailbox), found, Optional.of(received), file.toString()));
            CrlfLines lines = new CrlfLines(reader);
            for (int count = opened.read(chunk); count >= 0; count = opened.read(chunk)) {
                lines.write(chunk, 0, count);
            }
            reader.end();
        }
    }

    /** Reads a file to its end first, for a message that was begun cannot be taken back. That finds bad sectors, and a wrong checksum of gzip. */
    private static InputStream openWhole(Path file) throws IOException {
        try (InputStream whole = MailFile.open(file)) {
            whole.transferTo(OutputStream.nullOutputStream());
        }
        return MailFile.open(file);
    }
}
