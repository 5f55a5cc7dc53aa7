package dev.agora.core.bootstrap.files;

import dev.agora.core.mime.DecodedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The labels of a message in a mailbox file from Google Takeout: some are flags, some mailboxes that every account has, others mailboxes of their own. */
final class GmailLabels {
    private static final Pattern LABEL = Pattern.compile("\\s*(?:\"((?:[^\"]|\"\")*)\"|([^,]*))(?:,|$)");
    private static final Map<String, String> MAILBOXES =
            Map.of("Inbox", "INBOX", "Sent", "Sent", "Drafts", "Drafts", "Archived", "Archive");

    /** Flags, and what says nothing: everything that is not unread was opened, and tabs of the inbox are no labels. */
    private static final Set<String> OTHERS = Set.of("Unread", "Opened", "Starred", "Important", "Chat", "Category ");

    /** Begins a keyword that a mail program has set. */
    private static final String KEYWORD = "IMAP_";

    private final List<String> labels;

    /** Reads the field's value, a character for each octet. */
    GmailLabels(String field, GmailLanguage language) {
        labels = language.translate(split(field));
    }

    private static List<String> split(String field) {
        List<String> labels = new ArrayList<>();
        String unfolded =
                DecodedText.ofHeader(field.replaceAll("\\r?\\n[ \\t]", " ").strip());
        Matcher label = LABEL.matcher(unfolded);
        while (label.lookingAt()) {
            String text =
                    label.group(1) == null ? label.group(2) : label.group(1).replace("\"\"", "\"");
            if (!text.isBlank()) {
                labels.add(text.strip());
            }
            if (label.end() == unfolded.length()) {
                break;
            }
            label.region(label.end(), unfolded.length());
        }
        return labels;
    }

    /** Where the message is; the archive when no label names a mailbox. */
    List<String> mailboxes() {
        // Gmail shows such a message nowhere else, although it keeps its labels.
        if (labels.contains("Trash") || labels.contains("Spam")) {
            return List.of(labels.contains("Trash") ? "Trash" : "Junk");
        }
        List<String> mailboxes = labels.stream()
                .filter(label -> !OTHERS.contains(label) && !label.startsWith(KEYWORD))
                .map(label -> MAILBOXES.getOrDefault(label, label))
                .distinct()
                .toList();
        return mailboxes.isEmpty() ? List.of("Archive") : mailboxes;
    }

    /** Its flags. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        if (!labels.contains("Unread")) {
            flags.add("\\Seen");
        }
        if (labels.contains("Starred")) {
            flags.add("\\Flagged");
        }
        if (labels.contains("Drafts")) {
            flags.add("\\Draft");
        }
        if (labels.contains("Important")) {
            flags.add("$Important");
        }
        labels.stream()
                .filter(label -> label.startsWith(KEYWORD))
                .forEach(label -> flags.add(label.substring(KEYWORD.length())));
        return flags;
    }
}
