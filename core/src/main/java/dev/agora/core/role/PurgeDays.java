package dev.agora.core.role;

import dev.agora.core.model.Position;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.store.PurgeDayRow;
import dev.agora.core.wireformat.store.PurgeRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The position up to which a purge is done, and the highest position reached on each day since. Rows carry positions,
 * which count log entries and not time: only who noted the position of a day knows what is older than that day.
 *
 * @param purged up to this position all is purged
 * @param days ascending
 */
record PurgeDays(Position purged, List<Day> days) {
    /** Before the first run. */
    static final PurgeDays NONE = new PurgeDays(Position.NONE, List.of());

    private static final Duration DAY = Duration.ofDays(1);

    /** The highest position of any account at a command time. */
    record Day(Instant at, Position reached) {}

    PurgeDays {
        days = List.copyOf(days);
    }

    /** The same with a new day, when the last one is over, and without the days that were noted while clocks were ahead. */
    PurgeDays at(Instant now, Position reached) {
        List<Day> past = new ArrayList<>(days);
        past.removeIf(day -> day.at.isAfter(now));
        if (past.isEmpty() || !past.getLast().at.plus(DAY).isAfter(now)) {
            past.add(new Day(now, reached));
        }
        return new PurgeDays(purged, past);
    }

    /** Up to where changes are older than {@code time}; empty when nothing more is known to be. */
    Optional<Position> reachedBefore(Instant time) {
        return days.stream()
                .filter(day -> !day.at.isAfter(time))
                .reduce((earlier, later) -> later)
                .map(Day::reached);
    }

    /** The same after a purge of all up to a position of {@link #reachedBefore}. */
    PurgeDays purgedUpTo(Position position) {
        return new PurgeDays(
                position,
                days.stream().filter(day -> day.reached.isAfter(position)).toList());
    }

    byte[] encode() {
        PurgeRow.Builder row = PurgeRow.newBuilder().setPurged(purged.value());
        days.forEach(day -> row.addDays(
                PurgeDayRow.newBuilder().setAtMillis(day.at.toEpochMilli()).setReached(day.reached.value())));
        return RowCodec.seal(row.build());
    }

    static PurgeDays decode(byte[] bytes) {
        PurgeRow row = RowCodec.open(PurgeRow.parser(), bytes);
        return new PurgeDays(
                new Position(row.getPurged()),
                row.getDaysList().stream()
                        .map(day -> new Day(Instant.ofEpochMilli(day.getAtMillis()), new Position(day.getReached())))
                        .toList());
    }
}
