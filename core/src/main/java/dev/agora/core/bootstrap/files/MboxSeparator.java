package dev.agora.core.bootstrap.files;

import dev.agora.core.mime.MailDates;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The line {@code From SENDER DATE} that begins a message of an mbox; its date has the form of C's {@code asctime}. Source: RFC 4155 §A. */
final class MboxSeparator {
    /** How it begins. */
    static final String FROM = "From ";

    private static final Pattern LINE = Pattern.compile("From .{0,400}?\\b(" + String.join("|", MailDates.MONTHS)
            + ") +(\\d{1,2}) +(\\d{1,2}):(\\d{2})(?::(\\d{2}))?(?: +[A-Z]{2,5})?(?: +([+-]\\d{4}))?(?: +[A-Z]{2,5})?"
            + " +(\\d{4})(?: +([+-]\\d{4}))?\\b.*\\R?");
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private MboxSeparator() {}

    /** Whether a line separates messages: text may begin with {@code From} too. */
    static boolean is(String line) {
        return LINE.matcher(line).matches();
    }

    /** The date in it; Greenwich's when it names no zone, empty when there is no such day or time. */
    static Optional<Instant> date(String line) {
        Matcher found = LINE.matcher(line);
        if (!found.matches()) {
            return Optional.empty();
        }
        try {
            LocalDateTime local = LocalDateTime.of(
                    Integer.parseInt(found.group(7)),
                    MailDates.month(found.group(1)),
                    Integer.parseInt(found.group(2)),
                    Integer.parseInt(found.group(3)),
                    Integer.parseInt(found.group(4)),
                    found.group(5) == null ? 0 : Integer.parseInt(found.group(5)));
            String zone = found.group(6) == null ? found.group(8) : found.group(6);
            return Optional.of(local.toInstant(zone == null ? ZoneOffset.UTC : ZoneOffset.of(zone)));
        } catch (DateTimeException noSuchDay) {
            return Optional.empty();
        }
    }

    /** The line for a message that came at {@code received}. */
    static String line(Instant received) {
        return "From MAILER-DAEMON " + DATE.format(MailDates.writable(received)) + "\n";
    }
}
