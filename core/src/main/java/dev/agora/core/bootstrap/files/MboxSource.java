package dev.agora.core.bootstrap.files;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Mbox files: one, or a directory as {@code agora export}, Dovecot, Thunderbird ({@code NAME.sbd}) or Apple Mail ({@code NAME.mbox/mbox}) writes it. Its units are
 * octets.
 */
final class MboxSource implements MailSource {
    /** Ends of the names of files and directories that are no part of a mailbox's name. */
    private static final Pattern SUFFIX = Pattern.compile("(\\.mbox|\\.sbd)?(\\.gz)?$");
    /** What mail programs keep beside their mailboxes. */
    private static final Pattern INDEX = Pattern.compile("\\..*|.*\\.(msf|dat|html|json|plist)|table_of_contents");

    private final Path root;
    private final FileTree tree;
    private final List<Path> files;
    private final long octets;

    /** One file or pipe, or all files below a directory. */
    MboxSource(Path place) throws IOException {
        // Says so when it is absent, or closed to this user.
        place.getFileSystem().provider().checkAccess(place, AccessMode.READ);
        root = place;
        boolean isDirectory = Files.isDirectory(place);
        // The indexes of Dovecot, and those that Thunderbird makes for the desktop's search.
        tree = new FileTree(
                place, folder -> folder.endsWith(".imap") || folder.toString().endsWith(".mozmsgs"));
        files = isDirectory ? tree.find(file -> Files.isRegularFile(file) && !isIndex(file)) : List.of(place);
        if (isDirectory && files.stream().noneMatch(file -> file.toString().endsWith(".mbox") || isMbox(file))) {
            throw new IOException(place + " holds no mbox file: none begins with 'From '");
        }
        long sum = 0;
        for (Path file : files) {
            sum += Files.size(file);
        }
        octets = sum;
    }

    private static boolean isIndex(Path file) {
        return INDEX.matcher(file.getFileName().toString()).matches() && !isMbox(file);
    }

    /** One that cannot be read may be an mbox; {@link #read} tells of it. */
    static boolean isMbox(Path file) {
        try (InputStream input = MailFile.open(file)) {
            return new String(input.readNBytes(MboxSeparator.FROM.length()), StandardCharsets.ISO_8859_1)
                    .equals(MboxSeparator.FROM);
        } catch (IOException unreadable) {
            return true;
        }
    }

    @Override
    public long units() {
        // How much a compressed file holds is not known before its end.
        return files.stream().anyMatch(file -> file.toString().endsWith(".gz")) ? 0 : octets;
    }

    @Override
    public void read(Reader reader) throws IOException {
        tree.tellUnreadable(reader);
        long before = 0;
        for (Path file : files) {
            if (!file.equals(root) && file.toString().endsWith(".mbox" + MboxTarget.PART)) {
                reader.leftOut(file.toString(), "its export has not ended: run the export again, and then this import");
                continue;
            }
            InputStream opened;
            List<Object> state = state(file);
            try {
                opened = MailFile.open(file);
            } catch (IOException unreadable) {
                reader.leftOut(file.toString(), MailFile.reason(unreadable));
                continue;
            }
            try (opened) {
                LinePieces lines = new LinePieces(opened);
                new MboxMessages(file, mailbox(file), reader, before).read(lines);
                before += lines.offset();
            }
            if (!state.equals(state(file))) { // A mail program shifts the rest of the file when it removes a message.
                reader.leftOut(
                        file.toString(),
                        "it changed while it was read, so a message may be missing or damaged: import a copy of it");
            }
        }
    }

    /** Size and time of a file; nothing for a pipe. */
    private static List<Object> state(Path path) {
        File file = path.toFile();
        return file.isFile() ? List.of(file.length(), file.lastModified()) : List.of();
    }

    private String mailbox(Path file) {
        Path folder = Objects.requireNonNullElse(file.getParent(), root);
        boolean isApples =
                !file.equals(root) && file.endsWith("mbox") && folder.toString().endsWith(".mbox");
        return FolderNames.decode(FolderNames.below(root, isApples ? folder : file).stream()
                .map(name -> SUFFIX.matcher(name).replaceFirst("")));
    }
}
