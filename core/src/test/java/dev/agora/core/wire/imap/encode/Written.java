package dev.agora.core.wire.imap.encode;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A writer, and all that it wrote as text of one character for each octet. */
final class Written {
    private final StringBuilder all = new StringBuilder();
    final ImapWriter writer = new ImapWriter(this::take);

    /** What was written since the last call. */
    String drain() {
        long size = all.length() + writer.size();
        writer.drain().forEach(this::take);
        assertThat(all.length()).isEqualTo(size);
        String text = all.toString();
        all.setLength(0);
        return text;
    }

    private void take(ByteBuffer buffer) {
        all.append(StandardCharsets.ISO_8859_1.decode(buffer));
    }
}
