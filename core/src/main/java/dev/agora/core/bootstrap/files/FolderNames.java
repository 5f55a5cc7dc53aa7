package dev.agora.core.bootstrap.files;

import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.Slice;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.wire.imap.command.ModifiedUtf7;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Mailbox names as names of files: each level in modified UTF-7, so that every file system and locale takes it.
 * Names that are written in UTF-8 or in windows-1252 are read too.
 */
final class FolderNames {
    /** A dot in the name of an mbox file, where it would hide the file, lead upwards, or begin a suffix. */
    private static final String DOT = "&AC4-";
    /** A dot in a level of a Maildir's folder, as Dovecot's plug-in listescape writes it. Dovecot cannot open a folder with {@link #DOT}. */
    private static final String DOVECOT_DOT = "\\2e";

    /** Bytes that the name of a file may have on nearly all file systems. */
    private static final int LONGEST = 255;

    private FolderNames() {}

    /** The directory of a mailbox in a Maildir. */
    static String ofMaildir(String mailbox) {
        return "." + encode(mailbox).replace(".", DOVECOT_DOT).replace('/', '.');
    }

    /** The path of a mailbox's mbox file. */
    static String ofMbox(String mailbox) {
        return encode(mailbox).replaceAll("(?<=^|/)\\.|\\.(?=(mbox|sbd|gz|mozmsgs)(/|$))", DOT) + ".mbox";
    }

    /** A backslash is escaped only where it would be read as an escape. */
    private static String encode(String mailbox) {
        return ModifiedUtf7.encode(mailbox).replaceAll("\\\\(?=2e|5c)", "\\\\5c");
    }

    /** Whether a path that this class has made stays below its directory, and a file system takes each level. */
    static boolean fits(String path) {
        return Stream.of(path.split("/", -1))
                .allMatch(level -> !level.matches("\\.{0,2}") && level.length() <= LONGEST);
    }

    /**
     * The names that lead from {@code root} down to {@code path}. They are read from their bytes: where the shell names a locale that is not installed, Java takes names
     * for US-ASCII, and those that differ in other letters only would become one.
     */
    static List<String> below(Path root, Path path) {
        List<String> names = List.of(path.toUri().getRawPath().split("/", 0));
        int count = path.equals(root) ? 0 : root.relativize(path).getNameCount();
        return names.subList(names.size() - count, names.size()).stream()
                .map(name -> URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.ISO_8859_1))
                .map(octets -> DecodedText.ofBody(Slice.of(octets.getBytes(StandardCharsets.ISO_8859_1)), ""))
                .map(name -> Normalizer.normalize(name, Normalizer.Form.NFC)) // macOS keeps letters and accents apart.
                .toList();
    }

    /** The mailbox with these levels, as file names have them; the inbox when there are none. */
    static String decode(Stream<String> levels) {
        String name =
                levels.filter(level -> !level.isEmpty()).map(FolderNames::level).collect(Collectors.joining("/"));
        return name.isEmpty() ? MailboxName.INBOX : MailboxName.canonical(name);
    }

    private static String level(String name) {
        String restored = name.replace(DOT, ".").replace(DOVECOT_DOT, ".").replace("\\5c", "\\");
        return ModifiedUtf7.decode(restored).orElse(restored).replace('/', '_');
    }
}
