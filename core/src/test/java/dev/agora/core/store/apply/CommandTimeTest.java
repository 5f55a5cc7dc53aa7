package dev.agora.core.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.OperationId;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MemoryState;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Time in the replicated state: what the leader stamps on entries, whatever the nodes' clocks say. */
class CommandTimeTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant FAR_AHEAD = START.plus(Duration.ofDays(3650));
    private static final OperationId FIRST = new OperationId(0, 1);

    private final WriteSet state = new WriteSet(new MemoryState());
    private long index;

    /** Seen: a node an hour ahead took one command, and everything was forgotten an hour too early from then on (issue 9). */
    @Test
    void keepsOperationsWhenTheClockOfTheNodeThatTookOneWasAhead() {
        apply(START, START, FIRST);

        apply(START.plusSeconds(1), START.plus(Duration.ofDays(365)), new OperationId(0, 2));
        apply(START.plusSeconds(2), START, new OperationId(0, 3));

        assertThat(now()).isEqualTo(START.plusSeconds(2));
        assertThat(new MailReads(state).operation(FIRST)).isPresent();
    }

    @Test
    void standsStillWhileClocksAreLessThanADayBehind() {
        useFormat(LogFormats.BOUNDED_WORK);
        apply(START, START, FIRST);
        apply(START.minus(Duration.ofHours(23)), START, new OperationId(0, 2));

        assertThat(now()).isEqualTo(START);
    }

    @Test
    void forgetsOperationsAgainAfterClocksWereYearsAhead() {
        useFormat(LogFormats.BOUNDED_WORK);
        apply(FAR_AHEAD, START, new OperationId(0, 2));
        apply(FAR_AHEAD.plusSeconds(3600), START, new OperationId(0, 3));

        apply(START, START, FIRST);
        assertThat(new MailReads(state).operation(FIRST)).isPresent();
        apply(START.plusSeconds(3600), START, new OperationId(0, 4));

        assertThat(now()).isEqualTo(START.plusSeconds(3600));
        assertThat(new MailReads(state).operation(FIRST)).isEmpty();
    }

    @Test
    void standsStillWhileClocksHaveLostTheirTime() {
        useFormat(LogFormats.BOUNDED_WORK);
        apply(START, START, FIRST);

        apply(Instant.parse("2000-01-01T00:00:00Z"), START, new OperationId(0, 2));

        assertThat(now()).isEqualTo(START);
    }

    @Test
    void staysAheadInAnOlderFormat() {
        useFormat(LogFormats.SKIPPED_IDS);
        apply(FAR_AHEAD, START, FIRST);
        apply(START, START, new OperationId(0, 2));

        assertThat(now()).isEqualTo(FAR_AHEAD);
    }

    @Test
    void forgetsOperationsAfterALongSilence() {
        apply(START, START, FIRST);

        apply(START.plus(Duration.ofDays(3)), START, new OperationId(0, 2));

        assertThat(new MailReads(state).operation(FIRST)).isEmpty();
    }

    private void useFormat(int format) {
        state.put(Table.META, Keys.LOG_FORMAT, Keys.number(format));
    }

    private void apply(Instant time, Instant at, OperationId id) {
        Operation operation = new Operation(id, at, new Command.PutSetting("colour", new byte[] {1}));
        state.merge(EntryApplier.compute(state, new Entry(time, List.of(operation)), ++index)
                .writes());
    }

    private Instant now() {
        return Instant.ofEpochMilli(Keys.number(Objects.requireNonNull(state.get(Table.META, Keys.CLOCK))));
    }
}
