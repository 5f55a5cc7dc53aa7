package dev.agora.core.wire.imap.decode;

import dev.agora.core.wire.imap.command.Octets;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Commands for tests of the parser and the writers. */
public final class RawCommands {
    private RawCommands() {}

    /** A command of one line without literals. */
    public static RawCommand ofLine(String line) {
        return new RawCommand(List.of(Octets.owning(line.getBytes(StandardCharsets.ISO_8859_1))), List.of());
    }
}
