package dev.agora.core.wire.jmap.email;

import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed blob id. {@code b} and a hexadecimal digest name bytes; {@code r} and a number name a message with the lines
 * added at delivery; each {@code _} and number after that names a part.
 */
record BlobName(Optional<BlobId> blob, Optional<EmailId> email, List<Integer> parts) {
    private static final Pattern NAME =
            Pattern.compile("(?:b([0-9a-f]{64})|r([1-9][0-9]{0,17}))((?:_[1-9][0-9]{0,3}){0,8})");

    /** Reads an id; empty for what is none. */
    static Optional<BlobName> of(String id) {
        Matcher name = NAME.matcher(id);
        if (!name.matches()) {
            return Optional.empty();
        }
        List<Integer> parts = new ArrayList<>();
        for (String part : name.group(3).split("_")) {
            if (!part.isEmpty()) {
                parts.add(Integer.parseInt(part));
            }
        }
        return Optional.of(new BlobName(
                Optional.ofNullable(name.group(1))
                        .map(hex -> BlobId.of(HexFormat.of().parseHex(hex))),
                Optional.ofNullable(name.group(2)).map(number -> new EmailId(Long.parseLong(number))),
                parts));
    }

    /** The name of what encloses this part, with only so many numbers of parts. */
    BlobName first(int count) {
        return new BlobName(blob, email, List.copyOf(parts.subList(0, count)));
    }

    /** The id of bytes. */
    static String of(BlobId blob) {
        return "b" + blob;
    }

    /** The id of a message's bytes. */
    static String of(EmailObject email) {
        return email.source().header().length == 0 ? of(email.source().blob()) : "r" + email.id();
    }
}
