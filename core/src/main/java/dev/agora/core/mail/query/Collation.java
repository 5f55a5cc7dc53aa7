package dev.agora.core.mail.query;

import dev.agora.core.model.LinearText;
import java.text.Normalizer;

/** The collation {@code i;unicode-casemap} (RFC 5051): letters of either case are equal, and accents come after their letter. Pure. */
public final class Collation {
    /** Its name in IANA's registry. */
    public static final String NAME = "i;unicode-casemap";

    private Collation() {}

    /** A text whose order, character by character, is that of the collation. */
    public static String key(String text) {
        return LinearText.normalized(LinearText.upper(text), Normalizer.Form.NFKD);
    }
}
