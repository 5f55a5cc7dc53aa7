package dev.agora.core.search;

import java.util.Arrays;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * The terms of one text after another: words by Unicode's rules (UAX #29), in small letters, without accents. Words of Latin, Greek and Cyrillic letters
 * are read here, in a fraction of the time that Lucene takes for the same terms; {@link LuceneTerms} has the rest. Confined to one thread.
 */
final class TermStream extends TokenStream {
    /** Longer runs of letters are cut into terms; an index takes terms of 32 KiB. */
    static final int LONGEST = 8_000;

    /** Longer texts have an array of their own, which goes with the next text. */
    private static final int USUAL_CHARACTERS = 1 << 16;

    /** What stays at each end of a run of characters that only cling to words. */
    private static final int KEPT_OF_RUN = 40;

    private static final int MOST_OCTETS_OF_CHARACTER = 4;
    private static final int ASCII = 0x80;

    private final PositionIncrementAttribute step;
    private final boolean isMarking;
    private final BytesRef term = new BytesRef(1 + LONGEST * MOST_OCTETS_OF_CHARACTER);
    /** Whether the present term has letters that the text has with accents, or as other signs. */
    private boolean isChanged;
    /** The text, and behind it two characters that end any word. */
    private char[] text = {};

    private int length;
    private int at;
    private int start;
    private int limit;
    /** Where Lucene reads now; null while it does not. */
    private @Nullable LuceneTerms foreign;
    /** Needed by few texts, and kept for the next one. */
    private @Nullable LuceneTerms lucene;

    TermStream() {
        this(false);
    }

    /** With {@code isMarking}, a term that the text has in other letters comes a second time, with {@link PartOfTerm#MARK} before it. */
    TermStream(boolean isMarking) {
        this.isMarking = isMarking;
        addAttribute(BytesTermAttribute.class).setBytesRef(term);
        // Behind the term: the other way round Lucene makes a term of its own for it.
        step = addAttribute(PositionIncrementAttribute.class);
    }

    /** Begins another text. */
    TermStream over(String next) {
        length = next.length();
        if (text.length < length + 2 || text.length > USUAL_CHARACTERS) {
            text = new char[Math.max(length + 2, Math.min(2 * length, USUAL_CHARACTERS))];
        }
        // A capital sigma becomes σ also at the end of a word.
        next.replace('ς', 'σ').getChars(0, length, text, 0);
        Arrays.fill(text, length, length + 2, ' ');
        at = 0;
        foreign = null;
        isChanged = false;
        return this;
    }

    /** Begins a text that nobody knows: a mark is all that it has. */
    TermStream overUnknown() {
        over("");
        term.length = 0;
        isChanged = true;
        return this;
    }

    /** Goes to the next term; false when there is none. */
    @Override
    public boolean incrementToken() {
        if (isMarking && isChanged) {
            step.setPositionIncrement(term.length == 0 ? 1 : 0);
            System.arraycopy(term.bytes, 0, term.bytes, 1, term.length++);
            term.bytes[0] = PartOfTerm.MARK;
            isChanged = false;
            return true;
        }
        step.setPositionIncrement(1);
        return next();
    }

    private boolean next() {
        while (true) {
            if (foreign != null) {
                if (foreign.next(term)) {
                    start = foreign.start();
                    limit = foreign.end();
                    isChanged = foreign.isChanged(term);
                    return true;
                }
                foreign = null;
            } else if (at >= length) {
                return false;
            } else {
                byte kind = CharacterKinds.of(text[at]);
                if (kind < CharacterKinds.FOREIGN) {
                    at++;
                } else if (kind == CharacterKinds.FOREIGN) {
                    leave(at);
                } else if (word()) {
                    return true;
                }
            }
        }
    }

    /** Reads the word that begins here; false when it is left to Lucene, or has neither a letter nor a digit. */
    private boolean word() {
        start = at;
        term.length = 0;
        isChanged = false;
        boolean isWord = false;
        while (at - start < LONGEST) {
            char letter = text[at];
            byte small = CharacterKinds.small(letter);
            if (small != 0) {
                term.bytes[term.length++] = small;
                isWord = true;
            } else {
                byte kind = CharacterKinds.of(letter);
                byte after = CharacterKinds.of(text[at + 1]);
                boolean isJoint = kind > CharacterKinds.GAP && kind < CharacterKinds.FOREIGN;
                if (kind == CharacterKinds.FOREIGN || (isJoint && after == CharacterKinds.FOREIGN)) {
                    leave(start);
                    return false;
                }
                if (kind == CharacterKinds.GAP || (isJoint && !joins(kind, CharacterKinds.of(text[at - 1]), after))) {
                    limit = at;
                    return isWord;
                }
                isWord |= kind == CharacterKinds.LETTER;
                byte[] octets = CharacterKinds.folded(letter);
                isChanged |= letter >= ASCII && octets[0] >= 0;
                append(octets);
            }
            at++;
        }
        leave(start);
        return false;
    }

    private static boolean joins(byte kind, byte before, byte after) {
        return before == after
                && ((before == CharacterKinds.LETTER && kind != CharacterKinds.IN_NUMBER)
                        || (before == CharacterKinds.DIGIT && kind != CharacterKinds.IN_WORD));
    }

    private void append(byte[] octets) {
        for (byte octet : octets) {
            term.bytes[term.length++] = octet;
        }
    }

    /** Leaves all up to the next blank to Lucene, with the character before it, which may be one with it: how a text is split does not depend on what is beyond a blank. */
    private void leave(int from) {
        int to = at + 1;
        while (to < length
                && (text[to] > ' ' || text[to] == '\r' || CharacterKinds.of(text[to + 1]) == CharacterKinds.FOREIGN)) {
            to++;
        }
        if (lucene == null) {
            lucene = new LuceneTerms(LONGEST);
        }
        blankLongRuns(Math.max(0, from - 1), to);
        // With the blank: Lucene drops a text that ends in half a character.
        lucene.over(text, Math.max(0, from - 1), to + 1);
        foreign = lucene;
        at = to;
    }

    /** Writes blanks over the middle of each long run of clinging characters. From each of them Lucene would look for a word up to the run's end (ADR 80). */
    private void blankLongRuns(int from, int to) {
        int end = from;
        while (end < to) {
            int begin = end;
            while (CharacterKinds.clings(Character.codePointAt(text, end))) {
                end += Character.charCount(Character.codePointAt(text, end));
            }
            if (end - begin > 2 * KEPT_OF_RUN) {
                Arrays.fill(text, begin + KEPT_OF_RUN, end - KEPT_OF_RUN, ' ');
            }
            end++;
        }
    }

    /** Does nothing: Lucene's way would forget {@link #term}. */
    @Override
    public void end() {
        // The next text is begun by {@link #over}.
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
