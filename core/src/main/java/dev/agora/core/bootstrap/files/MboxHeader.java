package dev.agora.core.bootstrap.files;

import dev.agora.core.mime.SentDate;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header of a message in an mbox. Some fields belong to the file and not to the message, each where it stands first: in Gmail's files and in those of
 * {@code agora export} the fields that they begin with, and in other files those by which mail programs keep flags, UIDs and the length.
 */
final class MboxHeader {
    /** What {@link #lines} writes. */
    private static final Pattern EXPORTED = Pattern.compile("Status: R?O\nX-Status: [ADFT]*\nX-Keywords: .*\n");

    private static final Set<String> OF_EXPORT = Set.of("status", "x-status", "x-keywords");
    private static final Set<String> OF_PROGRAMS = Set.of(
            "status",
            "x-status",
            "x-keywords",
            "x-mozilla-status",
            "x-mozilla-status2",
            "x-mozilla-keys",
            "x-imap",
            "x-imapbase",
            "x-uid",
            "content-length");

    /** The letters that mail programs write into these fields, KMail's and dtmail's too. Any other value is the sender's: "Delivered" does not mean deleted. */
    private static final Map<String, Pattern> LETTERS = Map.of(
            "status", Pattern.compile("\\s*+[RONUr]*[ADFT]*\\s*"),
            "x-status", Pattern.compile("[RONUADFTCGHIKPQSW$\\s]*"));

    /** Letters that only KMail writes into {@code X-Status}. Its F means forwarded, and its T that there is an attachment. */
    private static final Pattern OF_KMAIL = Pattern.compile("[RONUCGHIKPQSW]");

    private static final Set<String> OF_GMAIL = Set.of("x-gm-thrid", "x-gmail-labels");
    private static final Set<String> OF_MAIL =
            Set.of("return-path", "received", "message-id", "from", "date", "x-mozilla-status");

    private final Map<String, String> own = new HashMap<>();
    private final StringBuilder kept = new StringBuilder();
    private String date = "";

    /** Reads it; a character for each octet. */
    MboxHeader(String text) {
        Set<String> ofFile = OF_PROGRAMS;
        int exportEnd = 0;
        Matcher exported = EXPORTED.matcher(text);
        if (exported.lookingAt()) {
            ofFile = OF_EXPORT;
            exportEnd = exported.end();
        } else if (OF_GMAIL.contains(name(text))) {
            ofFile = OF_GMAIL;
        }
        int at = 0;
        while (at < text.length()) {
            // An export folds no field, so an indented line behind its fields is the message's own.
            int end = at < exportEnd ? text.indexOf('\n', at) + 1 : endOfField(text, at);
            String field = text.substring(at, end);
            String name = name(field);
            String value = field.substring(field.indexOf(':') + 1);
            if (ofFile.contains(name) && !own.containsKey(name) && !isSendersStatus(name, value)) {
                own.put(name, value);
            } else {
                kept.append(field);
            }
            if (date.isEmpty() && name.equals("date")) {
                date = value;
            }
            at = end;
        }
    }

    private static boolean isSendersStatus(String name, String value) {
        Pattern letters = LETTERS.get(name);
        return letters != null && !letters.matcher(value).matches();
    }

    /** Whether a line can begin a header. */
    static boolean isField(String line) {
        return !name(line).isEmpty();
    }

    /** Whether a text begins with a header: nothing but fields, up to one that mail has and prose has not. */
    static boolean begins(String text) {
        return text.lines()
                .takeWhile(line -> isField(line) || line.startsWith(" ") || line.startsWith("\t"))
                .map(MboxHeader::name)
                .anyMatch(OF_MAIL::contains);
    }

    private static String name(String field) {
        int colon = field.indexOf(':');
        String name = colon < 0 ? "" : field.substring(0, colon).stripTrailing();
        boolean isName = name.chars().allMatch(character -> character > ' ' && character < 0x7F);
        return isName ? name.toLowerCase(Locale.ROOT) : "";
    }

    /** Behind the line and those that continue it. */
    private static int endOfField(String text, int from) {
        int end = from;
        do {
            int line = text.indexOf('\n', end);
            end = line < 0 ? text.length() : line + 1;
        } while (end < text.length() && " \t".indexOf(text.charAt(end)) >= 0);
        return end;
    }

    /** What belongs to the message. */
    byte[] kept() {
        return kept.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** When the message says that it was sent; empty when that cannot be read. */
    Optional<Instant> sent() {
        return SentDate.instant(date);
    }

    /** How many octets of the file the body claims to take. */
    Optional<Long> length() {
        return Optional.ofNullable(own.get("content-length"))
                .map(String::strip)
                .filter(number -> number.matches("\\d{1,18}"))
                .map(Long::valueOf);
    }

    /** Whether this is no mail, but the note in which Dovecot, UW IMAP or Alpine keep a mailbox's UIDs. */
    boolean isInternal() {
        return own.containsKey("x-imap") && kept.indexOf("FOLDER INTERNAL DATA") >= 0;
    }

    /** The labels that Gmail gave the message; empty when the file is not Gmail's. */
    Optional<GmailLabels> labels(GmailLanguage language) {
        return Optional.ofNullable(own.get("x-gmail-labels")).map(field -> new GmailLabels(field, language));
    }

    /** Flags and keywords. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        String status = own.getOrDefault("status", "") + own.getOrDefault("x-status", "");
        boolean isKMail = OF_KMAIL.matcher(own.getOrDefault("x-status", "")).find();
        int mozilla = mozilla();
        add(flags, "\\Seen", status.contains("R") || (mozilla & 0x1) != 0);
        add(flags, "\\Answered", status.contains("A") || (mozilla & 0x2) != 0);
        add(flags, "\\Flagged", status.contains(isKMail ? "G" : "F") || (mozilla & 0x4) != 0);
        add(flags, "\\Deleted", status.contains("D") || (mozilla & 0x8) != 0);
        add(flags, "\\Draft", !isKMail && status.contains("T"));
        add(flags, "$Forwarded", (isKMail && status.contains("F")) || (mozilla & 0x1000) != 0);
        String keywords = own.getOrDefault("x-keywords", "") + " " + own.getOrDefault("x-mozilla-keys", "");
        for (String keyword : keywords.strip().split("\\s+", -1)) {
            add(flags, keyword, !keyword.isEmpty());
        }
        return flags;
    }

    private static void add(List<String> flags, String flag, boolean isSet) {
        if (isSet) {
            flags.add(flag);
        }
    }

    private int mozilla() {
        String status = own.getOrDefault("x-mozilla-status", "").strip();
        return status.matches("[0-9a-fA-F]{4}") ? Integer.parseInt(status, 16) : 0;
    }

    /** The lines by which a file keeps flags; they stand before the message's own header. */
    static String lines(Collection<String> flags) {
        String states = (flags.contains("\\Answered") ? "A" : "")
                + (flags.contains("\\Deleted") ? "D" : "")
                + (flags.contains("\\Flagged") ? "F" : "")
                + (flags.contains("\\Draft") ? "T" : "");
        List<String> keywords =
                flags.stream().filter(flag -> !flag.startsWith("\\")).toList();
        return "Status: " + (flags.contains("\\Seen") ? "RO" : "O") + "\nX-Status: " + states + "\nX-Keywords: "
                + String.join(" ", keywords) + "\n";
    }
}
