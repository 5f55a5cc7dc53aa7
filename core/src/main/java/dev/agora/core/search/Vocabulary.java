package dev.agora.core.search;

import dev.agora.core.model.AccountId;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefBuilder;

/**
 * The words of one account among the terms of the index. They share a prefix, so a search for a part of a word goes through no other account's words (ADR 104).
 *
 * @param isMarked whether these are the words that a message has in other letters, as {@code cafe} for {@code café}; those are in both vocabularies
 */
record Vocabulary(AccountId account, boolean isMarked) {
    /** The most octets of a word in one term. The memory of Lucene's merges can grow with the square of this (ADR 116). */
    static final int LONGEST = 64;
    /** The terms of a longer word overlap, and begin this many octets apart. So any part up to this length lies within one term. */
    static final int STRIDE = LONGEST / 2;

    private static final int DIGIT_BITS = 7;
    private static final int MORE = 1 << DIGIT_BITS;

    /** All words of an account. */
    static Vocabulary of(AccountId account) {
        return new Vocabulary(account, false);
    }

    /** Those of them that a message has in other letters. */
    Vocabulary marked() {
        return new Vocabulary(account, true);
    }

    /** How each term begins: with a varint, so that no prefix is the beginning of another one. */
    BytesRef prefix() {
        return term("");
    }

    /** The first term of a word. */
    BytesRef term(String word) {
        BytesRefBuilder term = new BytesRefBuilder();
        long rest = (account.value() << 1) | (isMarked ? 1 : 0);
        for (; rest >>> DIGIT_BITS != 0; rest >>>= DIGIT_BITS) {
            term.append((byte) (rest | MORE));
        }
        term.append((byte) rest);
        BytesRef octets = new BytesRef(word);
        term.append(octets.bytes, 0, Math.min(octets.length, LONGEST));
        return term.get();
    }
}
