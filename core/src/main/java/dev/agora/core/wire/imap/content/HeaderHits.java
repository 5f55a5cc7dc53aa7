package dev.agora.core.wire.imap.content;

import dev.agora.core.model.LinearText;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.Words;
import dev.agora.core.wire.imap.command.SearchKey;
import java.util.Map;
import java.util.function.Function;

/** Asks the search index which messages match a key about one header field, as {@link SearchText#hasHeader} would judge them. Stateless. */
public final class HeaderHits {
    private static final Map<String, Words.Field> OWN_FIELDS = Map.of(
            "SUBJECT", Words.Field.SUBJECT,
            "FROM", Words.Field.FROM,
            "TO", Words.Field.TO,
            "CC", Words.Field.CC,
            "BCC", Words.Field.BCC);

    private HeaderHits() {}

    /** What {@code index} knows of the key. */
    public static TextHits of(SearchKey.Header key, Function<Words, TextHits> index) {
        Words.Field own = OWN_FIELDS.get(LinearText.upper(key.field()));
        if (own == Words.Field.SUBJECT || (own != null && !SearchText.needsWrittenAddresses(key.text()))) {
            return index.apply(new Words(own, key.text()));
        }
        // The index does not know which of the other fields has the text. It has their names too.
        Words words = Words.inHeader(key.field(), key.text())
                .filter(_ -> !key.text().isBlank())
                .orElseGet(() -> Words.headerName(key.field()));
        return new TextHits(index.apply(words).may(), FoundEmails.ALL);
    }
}
