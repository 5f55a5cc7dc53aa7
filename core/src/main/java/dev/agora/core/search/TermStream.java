package dev.agora.core.search;

import org.apache.lucene.util.BytesRef;

/**
 * The terms of one text after another: runs of letters and digits, in small letters, without accents (see {@link Sign}). All punctuation parts them, so
 * {@code smith} is a term of {@code john.smith@example.org} (ADR 93). Confined to one thread.
 */
final class TermStream {
    /** Longer runs of letters are cut, which bounds the buffer. */
    static final int LONGEST = 8_000;

    private final BytesRef term = new BytesRef(LONGEST * Sign.MOST_OCTETS);
    private boolean isChanged;
    private String text = "";
    private int start;
    private int limit;

    /** Begins another text. */
    TermStream over(String next) {
        text = next;
        limit = 0;
        return this;
    }

    /** Goes to the next term; false when there is none. */
    boolean next() {
        term.length = 0;
        isChanged = false;
        start = limit;
        while (passPlain()) {
            int character = text.codePointAt(limit);
            Sign sign = Sign.of(character);
            if (term.length > 0 && (sign.kind() == Sign.Kind.GAP || sign.kind() == Sign.Kind.ALONE)) {
                break;
            }
            limit += Character.charCount(character);
            if (sign.kind() == Sign.Kind.GAP || (sign.kind() == Sign.Kind.SILENT && term.length == 0)) {
                start = limit;
            } else {
                append(sign);
            }
            if (sign.kind() == Sign.Kind.ALONE) {
                break;
            }
        }
        return term.length > 0;
    }

    /** Adds the small letters and digits of US-ASCII that come next, which stand for themselves. Returns whether the term may go on. */
    private boolean passPlain() {
        int end = Math.min(text.length(), start + LONGEST);
        byte[] octets = term.bytes;
        int length = term.length;
        int at = limit;
        for (; at < end; at++) {
            char next = text.charAt(at);
            if ((next < 'a' || next > 'z') && (next < '0' || next > '9')) {
                break;
            }
            octets[length++] = (byte) next;
        }
        term.length = length;
        limit = at;
        return at < end;
    }

    private void append(Sign sign) {
        isChanged |= sign.isDisguised();
        for (byte octet : sign.folded()) {
            term.bytes[term.length++] = octet;
        }
    }

    /** Whether the present term has letters that the text has with accents, or as other signs. */
    boolean isChanged() {
        return isChanged;
    }

    /** The present term in UTF-8, valid until the next one is read. */
    BytesRef term() {
        return term;
    }

    /** Where the present term begins in the text. */
    int start() {
        return start;
    }

    /** Behind the last character of the present term. */
    int limit() {
        return limit;
    }
}
