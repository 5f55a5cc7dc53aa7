package dev.agora.core.wire.imap.encode;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.ListedFields;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.Ids;
import dev.agora.core.model.Uid;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.imap.command.FetchItem;
import dev.agora.core.wire.imap.command.FetchItem.Simple;
import dev.agora.core.wire.imap.command.Partial;
import dev.agora.core.wire.imap.command.Section;
import dev.agora.core.wire.imap.content.MessageContent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes FETCH responses (RFC 9051 §7.5.2). Confined to its connection. */
public final class FetchWriter {
    /** Ordinary clients ask for no more, and take their turns between messages. */
    private static final int FEW_ITEMS = 10;

    private static final Section HEADER = new Section(List.of(), Section.Text.HEADER, List.of());
    private static final Section TEXT = new Section(List.of(), Section.Text.TEXT, List.of());

    private final ImapWriter out;
    private final StructureWriter structures;

    /** Writes to {@code out}. */
    public FetchWriter(ImapWriter out) {
        this.out = out;
        this.structures = new StructureWriter(out);
    }

    /** The data of a message that an item needs, cheapest first. */
    public enum Need {
        /** Its row. */
        ROW,
        /** Its summary; its bytes only when that lacks the tree of parts. */
        TREE,
        /** Its summary; its bytes only when that is not whole. */
        SUMMARY,
        /** Its summary; its bytes only when that lacks the {@link ListedFields}. */
        LISTED_FIELDS,
        /** Its summary; its bytes only when that lacks the header. */
        HEADER,
        /** Its bytes. */
        MESSAGE;

        /** Whether a summary spares the bytes. */
        public boolean isMetBy(EncodedSummary summary) {
            return switch (this) {
                case ROW -> true;
                case TREE -> summary.hasStructure();
                case SUMMARY -> summary.isWhole();
                case LISTED_FIELDS -> summary.hasListedFields();
                case HEADER -> summary.hasHeader();
                case MESSAGE -> false;
            };
        }
    }

    /** Whether an item is sent as a literal. */
    public static boolean isSection(FetchItem item) {
        return need(item).compareTo(Need.SUMMARY) > 0;
    }

    /** What all of the items need. */
    public static Need need(List<FetchItem> items) {
        Need most = Need.ROW;
        for (FetchItem item : items) {
            most = need(item).compareTo(most) > 0 ? need(item) : most;
        }
        return most;
    }

    private static Need need(FetchItem item) {
        return switch (item) {
            case Simple simple ->
                switch (simple) {
                    case UID, FLAGS, INTERNALDATE, RFC822_SIZE, MODSEQ, EMAILID, THREADID, SAVEDATE -> Need.ROW;
                    case PREVIEW, BODY, BODYSTRUCTURE -> Need.TREE;
                    case ENVELOPE -> Need.SUMMARY;
                    case RFC822_HEADER -> Need.HEADER;
                    case RFC822, RFC822_TEXT -> Need.MESSAGE;
                };
            case FetchItem.BinarySize size -> Need.TREE;
            case FetchItem.Body body -> body.section().part().isEmpty() ? need(body.section()) : Need.MESSAGE;
            case FetchItem.Binary binary -> Need.MESSAGE;
        };
    }

    private static Need need(Section ofMessage) {
        return switch (ofMessage.text()) {
            case HEADER_FIELDS -> ofMessage.areListed() ? Need.LISTED_FIELDS : Need.HEADER;
            case HEADER, HEADER_FIELDS_NOT -> Need.HEADER;
            case ALL, TEXT, MIME -> Need.MESSAGE;
        };
    }

    /**
     * Writes one response, or none when all items are left out.
     *
     * @param sequence its message number
     * @param isRecent whether the session counts it as recent
     * @param content the message; empty is allowed only when the row is all that is needed
     * @return false when a BINARY item was left out because its transfer encoding is unknown: end with NO [UNKNOWN-CTE]
     */
    public boolean fetch(
            long sequence, MessageRow row, boolean isRecent, List<FetchItem> items, Optional<MessageContent> content) {
        boolean isComplete = true;
        boolean isFirst = true;
        for (FetchItem item : items) {
            if (isUnknownEncoding(item, content)) {
                isComplete = false;
                continue;
            }
            if (isFirst) {
                out.raw("* ").number(sequence);
            }
            out.raw(isFirst ? " FETCH (" : " ");
            isFirst = false;
            switch (item) {
                case Simple simple -> simple(simple, row, isRecent, content);
                case FetchItem.Body body -> body(body, content.orElseThrow());
                case FetchItem.Binary binary -> binary(binary, content.orElseThrow());
                case FetchItem.BinarySize size -> binarySize(size, content.orElseThrow());
            }
            if (items.size() > FEW_ITEMS) {
                Turns.next();
            }
        }
        if (!isFirst) {
            out.raw(")").end();
        }
        return isComplete;
    }

    /** Writes a response whose items are only UID, FLAGS and MODSEQ; the flags are parted by blanks. */
    public void indexed(long sequence, Uid uid, String flags, long modSeq, boolean isRecent, List<FetchItem> items) {
        out.raw("* ").number(sequence);
        String before = " FETCH (";
        for (FetchItem item : items) {
            out.raw(before);
            if (item == Simple.UID) {
                out.raw("UID ").number(uid.value());
            } else if (item == Simple.MODSEQ) {
                out.raw("MODSEQ (").number(modSeq).raw(")");
            } else {
                out.raw("FLAGS ");
                flags(flags, isRecent);
            }
            before = " ";
        }
        out.raw(")").end();
    }

    private void simple(Simple item, MessageRow row, boolean isRecent, Optional<MessageContent> content) {
        out.raw(item.word()).raw(" ");
        switch (item) {
            case UID -> out.number(row.uid().value());
            case FLAGS -> flags(String.join(" ", row.flags()), isRecent);
            case INTERNALDATE -> out.internalDate(row.internalDate());
            case RFC822_SIZE -> out.number(row.octets());
            case MODSEQ -> out.raw("(" + row.modSeq() + ")");
            case EMAILID -> out.raw("(" + Ids.of(row.email()) + ")");
            case THREADID -> out.raw("(" + Ids.of(row.thread()) + ")");
            case SAVEDATE -> out.internalDate(row.saved());
            case PREVIEW -> out.string(content.orElseThrow().preview().getBytes(StandardCharsets.UTF_8));
            case ENVELOPE -> structures.envelope(content.orElseThrow().envelope());
            case BODY -> structures.body(content.orElseThrow().structure(), false);
            case BODYSTRUCTURE -> structures.body(content.orElseThrow().structure(), true);
            case RFC822 -> section(content.orElseThrow().section(Section.WHOLE));
            case RFC822_HEADER -> section(content.orElseThrow().section(HEADER));
            case RFC822_TEXT -> section(content.orElseThrow().section(TEXT));
        }
    }

    private void flags(String flags, boolean isRecent) {
        out.raw("(").raw(flags);
        if (isRecent) {
            out.raw(flags.isEmpty() ? "\\Recent" : " \\Recent");
        }
        out.raw(")");
    }

    private void section(Optional<Slice> octets) {
        if (octets.isPresent()) {
            out.literal(octets.get()); // Also when it is empty: curl takes nothing else.
        } else {
            out.raw("NIL");
        }
    }

    private void body(FetchItem.Body item, MessageContent content) {
        Section section = item.section();
        out.raw("BODY[" + path(section.part()));
        String word = section.text().word();
        out.raw(section.part().isEmpty() || word.isEmpty() ? word : "." + word);
        if (!section.fields().isEmpty()) {
            out.raw(" ").list(section.fields(), out::astring);
        }
        out.raw("]");
        origin(item.partial());
        section(partial(content.section(section), item.partial()));
    }

    private static String path(List<Integer> part) {
        return part.isEmpty() ? "" : part.stream().map(String::valueOf).collect(Collectors.joining("."));
    }

    private void origin(Optional<Partial> partial) {
        partial.ifPresent(part -> out.raw("<" + part.offset() + ">"));
        out.raw(" ");
    }

    private static Optional<Slice> partial(Optional<Slice> octets, Optional<Partial> partial) {
        return partial.isEmpty()
                ? octets
                : octets.map(slice ->
                        slice.range(partial.get().offset(), partial.get().length()));
    }

    private static boolean isUnknownEncoding(FetchItem item, Optional<MessageContent> content) {
        return switch (item) {
            case FetchItem.Binary binary -> !content.orElseThrow().isDecodable(binary.part());
            case FetchItem.BinarySize size -> !content.orElseThrow().isDecodable(size.part());
            case Simple simple -> false;
            case FetchItem.Body body -> false;
        };
    }

    private void binary(FetchItem.Binary item, MessageContent content) {
        out.raw("BINARY[" + path(item.part()) + "]");
        origin(item.partial());
        partial(content.binary(item.part()), item.partial()).ifPresentOrElse(out::binary, () -> out.raw("NIL"));
    }

    private void binarySize(FetchItem.BinarySize item, MessageContent content) {
        out.raw("BINARY.SIZE[" + path(item.part()) + "] ").number(content.binaryOctets(item.part()));
    }
}
