package dev.agora.core.wire.imap.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.Summary;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each message gets its own summary, for one read in each batch that wants any. */
class SummaryBatchTest {
    private static final int MESSAGES = 2 * SummaryBatch.SIZE + 5;

    private final List<Integer> reads = new ArrayList<>();

    @Test
    void givesEachMessageItsOwnSummary() {
        List<String> subjects = new ArrayList<>();

        visit((_, summary) ->
                subjects.add(summary.get().orElseThrow().envelope().subject().orElseThrow()));

        assertThat(subjects)
                .isEqualTo(IntStream.rangeClosed(1, MESSAGES)
                        .mapToObj(Integer::toString)
                        .toList());
        assertThat(reads).containsExactly(SummaryBatch.SIZE, SummaryBatch.SIZE, 5);
    }

    @Test
    void readsNoneThatNobodyAsksFor() {
        List<MessageRow> seen = new ArrayList<>();

        visit((row, _) -> seen.add(row));

        assertThat(seen).hasSize(MESSAGES);
        assertThat(reads).isEmpty();
    }

    private void visit(SummaryBatch.Visitor visitor) {
        SummaryBatch batch = new SummaryBatch(this::read, visitor);
        IntStream.rangeClosed(1, MESSAGES).mapToObj(SummaryBatchTest::row).forEach(batch::add);
        batch.flush();
    }

    private List<Optional<EncodedSummary>> read(List<MessageRow> rows) {
        reads.add(rows.size());
        return rows.stream()
                .map(row -> ("Subject: " + row.uid().value() + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII))
                .map(bytes -> Optional.of(
                        new EncodedSummary(Summary.of(MessageBytes.of(bytes)).encode(), 0)))
                .toList();
    }

    private static MessageRow row(int number) {
        return new MessageRow(
                new Uid(number),
                new EmailId(number),
                new ThreadId(number),
                Position.NONE,
                new TreeSet<>(),
                Instant.EPOCH,
                Instant.EPOCH,
                0,
                new MessageRow.Source(BlobId.of(new byte[BlobId.BYTES]), new byte[0]));
    }
}
