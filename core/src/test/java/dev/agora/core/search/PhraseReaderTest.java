package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Test;

/** Seen in the attack "near-phrases" by four accounts: another user's search waited for 22 s. */
class PhraseReaderTest {
    @Test
    void takesTurnsWithinOneText() throws IOException {
        try (IndexWriter writer = new IndexWriter(new ByteBuffersDirectory(), new IndexWriterConfig())) {
            writer.addDocument(List.of(new TextField("body", "a a b ".repeat(10_000) + "a a a", Field.Store.NO)));
            try (DirectoryReader reader = DirectoryReader.open(writer)) {
                AtomicInteger turns = new AtomicInteger();
                IndexSearcher searcher = PhraseReader.inTurns(new IndexSearcher(reader), turns::incrementAndGet);

                assertThat(searcher.count(new PhraseQuery("body", "a", "a", "a")))
                        .isOne();

                assertThat(turns).as("for 60,000 places").hasValueBetween(50, 70);
            }
        }
    }
}
