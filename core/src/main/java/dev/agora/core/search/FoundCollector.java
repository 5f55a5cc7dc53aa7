package dev.agora.core.search;

import dev.agora.core.model.EmailId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.SimpleCollector;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Gathers for {@link WordIndex} the ids of found messages, and of the first ones when they were received. Confined to the searching thread. */
final class FoundCollector extends SimpleCollector {
    /** Found messages whose order is remembered. */
    private static final int MOST_ORDERED = 10_000;

    private static final Comparator<Arrival> LATEST_FIRST =
            Comparator.comparingLong(Arrival::received).reversed().thenComparing(Arrival::email);

    private final Roaring64Bitmap ids = new Roaring64Bitmap();
    private final List<Arrival> arrivals = new ArrayList<>();
    private @Nullable NumericDocValues emails;
    private @Nullable NumericDocValues moments;

    private record Arrival(EmailId email, long received) {}

    Roaring64Bitmap ids() {
        return ids;
    }

    FoundEmails found() {
        return new FoundEmails(ids, false, latest());
    }

    @Override
    protected void doSetNextReader(LeafReaderContext context) throws IOException {
        emails = context.reader().getNumericDocValues(EmailDocument.EMAIL);
        moments = context.reader().getNumericDocValues(EmailDocument.RECEIVED);
    }

    @Override
    public void collect(int document) throws IOException {
        if (emails != null && emails.advanceExact(document)) {
            ids.add(emails.longValue());
            if (arrivals.size() < MOST_ORDERED && moments != null && moments.advanceExact(document)) {
                arrivals.add(new Arrival(new EmailId(emails.longValue()), moments.longValue()));
            }
        }
    }

    @Override
    public ScoreMode scoreMode() {
        return ScoreMode.COMPLETE_NO_SCORES;
    }

    /** All, the latest first; none when some were not remembered. */
    List<EmailId> latest() {
        return ids.getLongCardinality() > arrivals.size()
                ? List.of()
                : arrivals.stream().sorted(LATEST_FIRST).map(Arrival::email).toList();
    }
}
