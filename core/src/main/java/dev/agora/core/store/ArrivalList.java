package dev.agora.core.store;

import dev.agora.core.model.EmailId;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The visible messages of a mailbox or an account by their time of arrival. Those of one millisecond come in the order of their ids. Valid within one read. */
public final class ArrivalList {
    /** The most rows that are read of a span before it is cut. Each cut holds so many until its parts are done. */
    private static final int MOST_REVERSED = 1024;

    /** By this factor each step into the past is longer than the one before. */
    private static final int GROWTH = 16;

    private final StateReader state;
    private final Function<Instant, byte[]> keyBefore;

    /** {@code keyBefore} gives the key from which on rows are older than an instant. */
    ArrivalList(StateReader state, Function<Instant, byte[]> keyBefore) {
        this.state = state;
        this.keyBefore = keyBefore;
    }

    /** One message; {@code millis} is its time of arrival since 1970. */
    public record Row(EmailId email, ThreadId thread, long millis) {}

    /** Visits the messages of a span of time until the visitor returns false. Returns whether it wants more. */
    public boolean latestFirst(TimeRange span, Predicate<Row> visitor) {
        boolean[] wantsMore = {true};
        if (!span.isEmpty()) {
            state.scan(Table.LISTS, keyBefore.apply(span.before()), keyBefore.apply(span.from()), (key, thread) -> {
                wantsMore[0] = visitor.test(
                        new Row(Keys.listedIn(key), new ThreadId(Keys.number(thread)), Keys.listedMillis(key)));
                return wantsMore[0];
            });
        }
        return wantsMore[0];
    }

    /** The same from the other end. Rows can be read only forwards, so the span is cut in two until its rows are few. */
    public boolean oldestFirst(TimeRange span, Predicate<Row> visitor) {
        return oldestFirst(span, 0, visitor);
    }

    /** A span may begin aeons before its first row, so it is cut in steps that grow from its latest row on. {@code lastStep} is in milliseconds. */
    private boolean oldestFirst(TimeRange span, long lastStep, Predicate<Row> visitor) {
        List<Row> rows = new ArrayList<>();
        if (latestFirst(span, row -> rows.add(row) && rows.size() < MOST_REVERSED)) {
            return rows.stream().sorted(Comparator.comparingLong(Row::millis)).allMatch(visitor);
        }
        long first = span.from().toEpochMilli();
        long last = rows.getFirst().millis;
        if (first == last) {
            return latestFirst(span, visitor);
        }
        long known = Math.max(lastStep, last - rows.getLast().millis + 1);
        long step = Math.min((last - first) / 2, GROWTH * Math.min(known, Long.MAX_VALUE / GROWTH));
        Instant middle = Instant.ofEpochMilli(last - step);
        return oldestFirst(new TimeRange(span.from(), middle), step, visitor)
                && oldestFirst(new TimeRange(middle, span.before()), step, visitor);
    }
}
