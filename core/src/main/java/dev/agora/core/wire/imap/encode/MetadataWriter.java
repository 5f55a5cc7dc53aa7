package dev.agora.core.wire.imap.encode;

import dev.agora.core.mime.Slice;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;

/** Writes METADATA responses (RFC 5464 §4.4). Confined to its connection. */
public final class MetadataWriter {
    private final ImapWriter out;

    /** Writes to {@code out}. */
    public MetadataWriter(ImapWriter out) {
        this.out = out;
    }

    /** Entries with their values; NIL for those without one. */
    public void values(String mailbox, SortedMap<String, Optional<byte[]>> entries) {
        out.raw("* METADATA ").mailbox(mailbox).raw(" ");
        out.list(entries.entrySet(), entry -> {
            out.astring(entry.getKey()).raw(" ");
            entry.getValue().ifPresentOrElse(this::value, () -> out.raw("NIL"));
        });
        out.end();
    }

    private void value(byte[] octets) {
        for (byte octet : octets) {
            if (octet == 0) {
                out.binary(Slice.of(octets));
                return;
            }
        }
        out.string(octets);
    }

    /** Names of entries that changed. */
    public void changed(String mailbox, Collection<String> names) {
        out.raw("* METADATA ").mailbox(mailbox);
        names.forEach(name -> out.raw(" ").astring(name));
        out.end();
    }
}
