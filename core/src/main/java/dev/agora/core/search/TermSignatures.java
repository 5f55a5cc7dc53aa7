package dev.agora.core.search;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;

/**
 * Tells in which blocks of a segment's terms a text may be: each block has a bit for the hash of each trigram in it. Made at the first search of the segment, and kept as
 * long as the segment, within an eighth of the heap. Immutable. Source: signature files (Faloutsos and Christodoulakis, 1984).
 */
final class TermSignatures {
    private static final int BLOCK_TERMS = 256;
    private static final int HASH_BITS = 12;
    private static final int TRIGRAM = 3;
    /** Spreads numbers over the high bits (Knuth's multiplicative hashing). */
    private static final int GOLDEN_RATIO = 0x9E3779B1;

    /** Of all signatures that are kept; each term takes less than three bytes. */
    private static final long MOST_TERMS = Runtime.getRuntime().maxMemory() / 8 / 3;

    private static final Cache<org.apache.lucene.index.Terms, TermSignatures> KNOWN = Caffeine.newBuilder()
            .weakKeys()
            .maximumWeight(MOST_TERMS / BLOCK_TERMS)
            .weigher((Object _, TermSignatures kept) -> kept.blocks.size())
            .executor(Runnable::run)
            .build();

    private final List<Block> blocks = new ArrayList<>();

    /** The terms from {@code first} to before the first of the next block. */
    private record Block(BytesRef first, BitSet trigrams) {}

    /** So many terms from {@code first} on, or up to the last one. */
    record Range(BytesRef first, int terms) {}

    private TermSignatures(TermsEnum terms) throws IOException {
        long count = 0;
        for (BytesRef term = terms.next(); term != null; term = terms.next()) {
            if (count++ % BLOCK_TERMS == 0) {
                blocks.add(new Block(BytesRef.deepCopyOf(term), new BitSet(1 << HASH_BITS)));
            }
            mark(term, blocks.getLast().trigrams);
        }
    }

    /** The terms of one field of one segment that may hold a text, ascending; all of them for a text of one or two octets, and where there are too many. */
    static List<Range> holding(org.apache.lucene.index.Terms terms, BytesRef text) throws IOException {
        if (terms.size() > MOST_TERMS / 2) {
            return List.of(new Range(new BytesRef(), Integer.MAX_VALUE));
        }
        try {
            return KNOWN.get(terms, TermSignatures::read).holding(text);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static TermSignatures read(org.apache.lucene.index.Terms terms) {
        try {
            return new TermSignatures(terms.iterator());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private List<Range> holding(BytesRef text) {
        BitSet marked = new BitSet();
        mark(text, marked);
        int[] wanted = marked.stream().toArray();
        return blocks.stream()
                .filter(block -> hasAll(block.trigrams, wanted))
                .map(block -> new Range(block.first, BLOCK_TERMS))
                .toList();
    }

    private static boolean hasAll(BitSet trigrams, int[] wanted) {
        for (int trigram : wanted) {
            if (!trigrams.get(trigram)) {
                return false;
            }
        }
        return true;
    }

    private static void mark(BytesRef text, BitSet trigrams) {
        int trigram = 0;
        for (int at = 0; at < text.length; at++) {
            trigram = ((trigram << Byte.SIZE) | (text.bytes[text.offset + at] & 0xFF)) & 0xFFFFFF;
            if (at >= TRIGRAM - 1) {
                trigrams.set((trigram * GOLDEN_RATIO) >>> (Integer.SIZE - HASH_BITS));
            }
        }
    }
}
