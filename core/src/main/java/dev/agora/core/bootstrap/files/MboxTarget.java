package dev.agora.core.bootstrap.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** Writes a file {@code NAME.mbox} for each mailbox; levels of its name are directories. Lines are quoted as mboxrd does, so that nothing is lost. */
final class MboxTarget implements MailTarget {
    private static final byte[] FROM = MboxSeparator.FROM.getBytes(StandardCharsets.US_ASCII);

    private final Path root;
    private OutputStream out = OutputStream.nullOutputStream();
    private Quoting quoting = new Quoting(out);
    private LineFeeds lines = new LineFeeds(quoting, false);

    MboxTarget(Path root) {
        this.root = root;
    }

    @Override
    public void mailbox(String name) throws IOException {
        out.close();
        Path file = root.resolve(FolderNames.ofMbox(name));
        Files.createDirectories(file.toAbsolutePath().getParent());
        out = new BufferedOutputStream(Files.newOutputStream(file));
    }

    @Override
    public void begin(Given message) throws IOException {
        String begin = MboxSeparator.line(message.received()) + MboxHeader.lines(message.flags());
        out.write(begin.getBytes(StandardCharsets.ISO_8859_1));
        quoting = new Quoting(out);
        lines = new LineFeeds(quoting, message.isRegular());
    }

    @Override
    public void write(byte[] bytes, int count) throws IOException {
        lines.write(bytes, count);
    }

    @Override
    public Collection<String> end() throws IOException {
        quoting.finish();
        out.write('\n');
        return List.of();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Puts {@code >} before each line that begins with any number of them and {@code From}. */
    private static final class Quoting extends OutputStream {
        private final OutputStream out;
        /** Quotes at the begin of the line that were not written yet. */
        private int quotes;
        /** How much of {@link #FROM} the line has behind them; -1 when it is another line. */
        private int matched;

        private boolean isAtBegin = true;

        Quoting(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int next) throws IOException {
            isAtBegin = next == '\n';
            if (matched >= 0) {
                if (matched == 0 && next == '>') {
                    quotes++;
                    return;
                }
                if (next == FROM[matched]) {
                    matched++;
                    if (matched == FROM.length) {
                        quotes++;
                        release();
                    }
                    return;
                }
                release();
            }
            out.write(next);
            if (next == '\n') {
                matched = 0;
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            int at = offset;
            int end = offset + count;
            while (at < end) {
                if (matched >= 0) {
                    write(bytes[at++]);
                } else {
                    int from = at;
                    while (at < end && bytes[at] != '\n') {
                        at++;
                    }
                    out.write(bytes, from, at - from);
                    if (at < end) {
                        write(bytes[at++]);
                    }
                }
            }
        }

        /** Writes what was held back of the line. */
        private void release() throws IOException {
            for (int quote = 0; quote < quotes; quote++) {
                out.write('>');
            }
            out.write(FROM, 0, matched);
            quotes = 0;
            matched = -1;
        }

        /** Ends the last line. */
        void finish() throws IOException {
            if (matched >= 0) {
                release();
            }
            if (!isAtBegin) {
                out.write('\n');
            }
        }
    }
}
