package dev.agora.core.mime;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** How mail spells dates, in header fields, IMAP and mbox files alike. Pure. Source: RFC 5322 §3.3. */
public final class MailDates {
    /** The names of the months, from January on. */
    public static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

    /** Writes the date of a header field. {@link SentDate} reads one. */
    public static final DateTimeFormatter FIELD = DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.US);

    private static final long FIRST_SECOND =
            Instant.parse("0000-01-01T00:00:00Z").getEpochSecond();
    private static final long LAST_SECOND =
            Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

    private MailDates() {}

    /** The nearest whole second whose year in UTC has four digits. A zone can move the first and the last day of the calendar out of that. */
    public static Instant writable(Instant time) {
        return Instant.ofEpochSecond(Math.clamp(time.getEpochSecond(), FIRST_SECOND, LAST_SECOND));
    }

    /** The number of a month from 1 on, by its name in any case; 0 when it is none. */
    public static int month(String name) {
        int month = MONTHS.size();
        while (month > 0 && !MONTHS.get(month - 1).equalsIgnoreCase(name)) {
            month--;
        }
        return month;
    }
}
