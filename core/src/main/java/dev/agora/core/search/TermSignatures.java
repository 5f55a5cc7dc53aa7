package dev.agora.core.search;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.runtime.Caches;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;

/**
 * Tells in which blocks of an account's terms in a segment a text may be: each block has a bit for the hash of each trigram in it. Made at the account's first search of the
 * segment, and kept while it is used, within an eighth of the heap. Immutable. Source: signature files (Faloutsos and Christodoulakis, 1984).
 */
final class TermSignatures {
    private static final int BLOCK_TERMS = 256;
    private static final int HASH_BITS = 12;
    private static final int TRIGRAM = 3;
    /** Spreads numbers over the high bits (Knuth's multiplicative hashing). */
    private static final int GOLDEN_RATIO = 0x9E3779B1;

    /** Of all signatures that are kept; each term takes less than three bytes. */
    private static final long MOST_BLOCKS = Runtime.getRuntime().maxMemory() / 8 / 3 / BLOCK_TERMS;

    /** A key keeps the reader of its segment in memory, also after a merge. That counts as so many blocks. */
    private static final int KEY_BLOCKS = 16;

    private static final Cache<Key, TermSignatures> KNOWN = Caches.builder()
            .expireAfterAccess(Duration.ofDays(1))
            .maximumWeight(MOST_BLOCKS)
            .weigher((Key _, TermSignatures kept) -> KEY_BLOCKS + kept.weight)
            .build();

    private final List<Block> blocks = new ArrayList<>();

    /** In blocks. A long first term counts as further ones. */
    private int weight;

    private record Key(org.apache.lucene.index.Terms terms, BytesRef prefix) {}

    private record Block(Range range, BitSet trigrams) {}

    /** So many terms from {@code first} on, or up to the last one. */
    record Range(BytesRef first, int terms) {
        static Range from(BytesRef first) {
            return new Range(first, Integer.MAX_VALUE);
        }
    }

    /** Reads the terms with a prefix. Those beyond {@code mostBlocks} make one more block, in which any text may be. */
    TermSignatures(TermsEnum terms, BytesRef prefix, long mostBlocks) throws IOException {
        long count = 0;
        BytesRef term = terms.seekCeil(prefix) == TermsEnum.SeekStatus.END ? null : terms.term();
        for (; term != null && StringHelper.startsWith(term, prefix); term = terms.next()) {
            if (count++ % BLOCK_TERMS == 0) {
                BitSet trigrams = new BitSet(1 << HASH_BITS);
                weight += 1 + term.length / BLOCK_TERMS;
                if (weight > mostBlocks) {
                    trigrams.set(0, 1 << HASH_BITS);
                    blocks.add(new Block(Range.from(BytesRef.deepCopyOf(term)), trigrams));
                    return;
                }
                blocks.add(new Block(new Range(BytesRef.deepCopyOf(term), BLOCK_TERMS), trigrams));
            }
            mark(term, blocks.getLast().trigrams);
        }
    }

    /** The terms with a prefix, of one field of one segment, that may hold a text; ascending. The last range may reach beyond the prefix. */
    static List<Range> holding(org.apache.lucene.index.Terms terms, BytesRef prefix, BytesRef text) throws IOException {
        if (text.length < TRIGRAM || terms.size() < KEY_BLOCKS * BLOCK_TERMS) {
            return List.of(Range.from(prefix));
        }
        try {
            return KNOWN.get(new Key(terms, prefix), TermSignatures::read).holding(text);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static TermSignatures read(Key key) {
        try {
            return new TermSignatures(key.terms.iterator(), key.prefix, MOST_BLOCKS / 2);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    List<Range> holding(BytesRef text) {
        BitSet marked = new BitSet();
        mark(text, marked);
        int[] wanted = marked.stream().toArray();
        return blocks.stream()
                .filter(block -> hasAll(block.trigrams, wanted))
                .map(Block::range)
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
