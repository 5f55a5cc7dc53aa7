package dev.agora.core.bootstrap.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Notes what a source holds, a line each. */
final class SourceNotes implements MailSource.Reader {
    private final List<String> lines = new ArrayList<>();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private String head = "";

    private final Runnable afterMessage;

    private SourceNotes(Runnable afterMessage) {
        this.afterMessage = afterMessage;
    }

    static List<String> read(MailSource source) throws IOException {
        return read(source, () -> {});
    }

    static List<String> read(MailSource source, Runnable afterMessage) throws IOException {
        SourceNotes notes = new SourceNotes(afterMessage);
        source.read(notes);
        return notes.lines;
    }

    @Override
    public void mailbox(String name) {
        lines.add("mailbox " + name);
    }

    @Override
    public void begin(MailSource.Found message) {
        head = message.mailboxes() + " " + message.flags() + " "
                + message.received().map(Instant::toString).orElse("no date") + " ";
        bytes.reset();
    }

    @Override
    public void write(byte[] more, int offset, int count) {
        bytes.write(more, offset, count);
    }

    @Override
    public void end() {
        lines.add(head + bytes.toString(StandardCharsets.ISO_8859_1));
        afterMessage.run();
    }

    @Override
    public void leftOut(String source, String reason) {
        lines.add("left out: " + reason);
    }

    @Override
    public void reached(long units) {
        assertThat(units).isNotNegative();
    }
}
