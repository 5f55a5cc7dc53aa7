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

    /** The term of a word. */
    BytesRef term(String word) {
        BytesRefBuilder term = new BytesRefBuilder();
        long rest = (account.value() << 1) | (isMarked ? 1 : 0);
        for (; rest >>> DIGIT_BITS != 0; rest >>>= DIGIT_BITS) {
            term.append((byte) (rest | MORE));
        }
        term.append((byte) rest);
        term.append(new BytesRef(word));
        return term.get();
    }
}
