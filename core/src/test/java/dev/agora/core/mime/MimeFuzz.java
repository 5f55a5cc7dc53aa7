package dev.agora.core.mime;

import java.util.List;

/** Messages of any bytes: each has parts that lie within it and a summary that is read as it was written, and any bytes are a summary or are refused. */
public final class MimeFuzz {
    private MimeFuzz() {}

    /** One run. Throws when a rule is broken. */
    public static void fuzzerTestOneInput(byte[] bytes) {
        MessageBytes message = MessageBytes.of(bytes);
        Summary summary = Summary.of(message);
        byte[] written = summary.encodeWithHeader(message);
        if (written.length > Summary.MOST_OCTETS || !Summary.decode(written).equals(summary)) {
            throw new AssertionError("written as " + written.length + " octets, " + summary + " is not read again");
        }
        List<String> names = List.of("To", "Subject");
        String fields = HeaderBlock.of(message).fields(names::contains).toString();
        if (new EncodedSummary(summary.encodeWithListedFields(message))
                .fields()
                .filter(stored -> !HeaderBlock.of(stored)
                        .fields(names::contains)
                        .toString()
                        .equals(fields))
                .isPresent()) {
            throw new AssertionError("the summary has other fields than " + fields);
        }
        walk(List.of(MimePart.of(message)), bytes.length);
        try {
            var _ = new EncodedSummary(bytes).envelope();
            var _ = Summary.decode(bytes);
        } catch (IllegalArgumentException refused) {
            // As its documentation says.
        }
    }

    private static void walk(List<MimePart> parts, int size) {
        for (MimePart part : parts) {
            PartStructure.Place place = part.structure().place();
            if (place.headerStart() < 0 || place.headerEnd() < place.headerStart() || place.bodyEnd() > size) {
                throw new AssertionError("a part at " + place + " of " + size + " octets");
            }
            var _ = part.headerBlock().fields();
            var _ = part.decoded();
            walk(part.children(), size);
            part.embedded().ifPresent(inner -> walk(List.of(inner), size));
        }
    }
}
