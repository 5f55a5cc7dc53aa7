package dev.agora.core.bootstrap.files;

import dev.agora.core.bootstrap.files.MailSource.Found;
import dev.agora.core.bootstrap.files.MailSource.Reader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The messages of one mbox file. Each begins with a line {@code From SENDER DATE} and ends with an empty line; a line of the message that begins
 * with {@code From} has a {@code >} before it, which is taken away, as is one of several. A body whose {@code Content-Length} leads to the next
 * message is taken as it stands: Dovecot quotes nothing. What is no message is told with its offset.
 */
final class MboxMessages {
    private static final int MOST_HEADER = 1024 * 1024;
    private static final byte[] LINE_END = {'\n'};
    /** How much of a header is looked at, behind a line {@code From} without a date. */
    private static final int HEADER_AHEAD = 8 * 1024;

    /** From the last octet of a body on: the end of the file, or a line {@code From} and what follows it. */
    private static final Pattern BEHIND_BODY = Pattern.compile("(?s).\r?\n?|(?:.\r?)?\n(From [^\n]*\n?)(.*)");
    /** After so many messages from Gmail, one of its own labels must have been among them. */
    private static final int ENOUGH_LABELLED = 50;

    private final Path file;
    private final String mailbox;
    private final Reader reader;
    private final long before;
    private final GmailLanguage language = new GmailLanguage();
    private long labelled;

    private State state = State.OUTSIDE;
    private long begin;
    private Optional<Instant> received = Optional.empty();
    /** Thunderbird writes into its line {@code From} when it filed the message, or a day of 1965. */
    private boolean isThunderbirds;

    private final StringBuilder header = new StringBuilder();
    private CrlfLines body;
    /** An empty line that is the last one of the message, unless another one follows. */
    private boolean isLineHeld;
    /** Up to this offset the file holds a body of known length. */
    private long bodyEnd;
    /** Whether the reader was told of a message, or of damage. */
    private boolean hasTold;

    /** Of {@code file}; {@code before} octets of other files were read. */
    MboxMessages(Path file, String mailbox, Reader reader, long before) {
        this.file = file;
        this.mailbox = mailbox;
        this.reader = reader;
        this.before = before;
        this.body = new CrlfLines(reader);
    }

    /** The part of the file that the current line belongs to. */
    private enum State {
        /** Nothing, so far. */
        OUTSIDE,
        /** A header, or what stands in its place. */
        HEADER,
        /** A message whose header is complete. */
        BODY,
        /** Something that is left out. */
        PASSED
    }

    void read(LinePieces lines) throws IOException {
        boolean endsWithinLine = false;
        while (lines.next()) {
            endsWithinLine = !lines.isEnd();
            if (isSeparator(lines)) {
                finish();
                state = State.HEADER;
                begin = lines.offset();
                received = MboxSeparator.date(lines.text());
                isThunderbirds = lines.startsWith(MboxSeparator.FROM + "- ", 0);
            } else {
                take(lines);
            }
        }
        finish();
        String last =
                state == State.BODY ? "; the message at offset " + begin + " is stored, and may lack its end" : "";
        lines.failure()
                .ifPresent(failure -> leaveOut(lines.offset(), "from here on " + MailFile.reason(failure) + last));
        if (endsWithinLine && state == State.BODY) {
            leaveOut(lines.offset(), "the mbox ends within a line, so it may be cut off" + last);
        }
        if (labelled > 0 && labelled < ENOUGH_LABELLED) {
            tellUnknownLanguage();
        }
        if (!hasTold) {
            reader.mailbox(mailbox);
        }
        reader.reached(before + lines.offset());
    }

    /** Some programs write the date in another form, or none: then the header behind the line shows that a message begins. */
    private boolean isSeparator(LinePieces lines) {
        return lines.offset() >= bodyEnd
                && lines.startsWith(MboxSeparator.FROM, 0)
                && (MboxSeparator.is(lines.text())
                        || (state != State.HEADER
                                && lines.ahead(0, HEADER_AHEAD)
                                        .filter(MboxHeader::begins)
                                        .isPresent()));
    }

    private void take(LinePieces lines) throws IOException {
        switch (state) {
            case OUTSIDE -> {
                if (!lines.isBlank()) {
                    leaveOut(lines.offset(), "no line 'From SENDER DATE' begins a message here");
                }
            }
            case HEADER -> takeHeader(lines);
            case BODY -> takeBody(lines);
            case PASSED -> {}
        }
    }

    private void takeHeader(LinePieces lines) throws IOException {
        if (header.isEmpty() && lines.startsWith(">" + MboxSeparator.FROM, 0)) {
            return; // The separator of an mbox that the message was in before.
        }
        if (header.isEmpty() && !(lines.isEnd() && MboxHeader.isField(lines.text()))) {
            leaveOut(begin, "the message has no header");
        } else if (lines.isBlank()) {
            beginMessage()
                    .length()
                    .filter(length -> endsMessage(lines, length))
                    .ifPresent(length -> bodyEnd = lines.offset() + lines.length() + length);
            isLineHeld = true;
        } else {
            header.append(lines.text(), quoted(lines), lines.length());
            if (header.length() > MOST_HEADER) {
                beginMessage();
            }
        }
    }

    /** Whether a body of that length is followed by another message, or by nothing. The length may be the sender's. */
    private static boolean endsMessage(LinePieces lines, long length) {
        Matcher behind =
                BEHIND_BODY.matcher(lines.ahead(length - 1, HEADER_AHEAD).orElse(""));
        return behind.matches()
                && (behind.group(1) == null || MboxSeparator.is(behind.group(1)) || MboxHeader.begins(behind.group(2)));
    }

    private void takeBody(LinePieces lines) throws IOException {
        if (isLineHeld) {
            body.write(LINE_END, 0, 1);
        }
        isLineHeld = lines.isBlank();
        if (!isLineHeld) {
            int quoted = lines.offset() < bodyEnd ? 0 : quoted(lines);
            body.write(lines.bytes(), lines.from() + quoted, lines.length() - quoted);
        }
    }

    /** How many characters of the line the file has added. */
    private static int quoted(LinePieces lines) {
        int quotes = lines.quotes();
        return quotes > 0 && lines.startsWith(MboxSeparator.FROM, quotes) ? 1 : 0;
    }

    private void tellUnknownLanguage() {
        if (!language.isKnown()) {
            reader.leftOut(
                    file.toString(),
                    "only the meaning of Gmail's labels: none is known, so they become mailboxes and all mail counts as read."
                            + " Set Gmail's language to English and make a new Takeout; see docs/moving-mail.md");
        }
    }

    private void leaveOut(long offset, String reason) {
        state = State.PASSED;
        hasTold = true;
        reader.leftOut(file + " at offset " + offset, reason);
    }

    private MboxHeader beginMessage() throws IOException {
        MboxHeader read = new MboxHeader(header.toString());
        header.setLength(0);
        if (read.isInternal()) {
            state = State.PASSED;
            return read;
        }
        Optional<GmailLabels> labels = read.labels(language);
        if (labels.isPresent() && ++labelled == ENOUGH_LABELLED) {
            tellUnknownLanguage();
        }
        List<String> mailboxes = labels.map(GmailLabels::mailboxes).orElse(List.of(mailbox));
        List<String> flags = labels.map(GmailLabels::flags).orElseGet(read::flags);
        Optional<Instant> date = isThunderbirds ? read.sent().or(() -> received) : received;
        reader.begin(new Found(mailboxes, flags, date, file + " at offset " + begin));
        body = new CrlfLines(reader);
        byte[] kept = read.kept();
        body.write(kept, 0, kept.length);
        state = State.BODY;
        hasTold = true;
        return read;
    }

    private void finish() throws IOException {
        if (state == State.HEADER) {
            if (header.isEmpty()) {
                leaveOut(begin, "the message is empty");
            } else {
                beginMessage();
            }
        }
        if (state == State.BODY) {
            reader.end();
            reader.reached(before + begin);
        }
        isLineHeld = false;
        header.setLength(0);
    }
}
