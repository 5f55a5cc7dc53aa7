package dev.agora.core.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The window on a simulated link, over which chunks of 300 KB mails are fetched without end. */
class FetchWindowTest {
    private static final NodeId NEAR = new NodeId(1);
    private static final NodeId FAR = new NodeId(2);
    private static final long MILLI = 1_000_000;
    private static final int[] CHUNKS = {BlobCodec.FIRST_READ_BYTES, BlobCodec.CHUNK_BYTES, 28_000};

    private final FetchWindow window = new FetchWindow(0);

    private record Call(int octets, long begun, long ends) {}

    private record Run(long megabits, long longestMillis) {}

    @Test
    void fillsALongLink() {
        assertThat(run(200, 80).megabits).isGreaterThan(180);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 80, 200})
    void queuesLittleOnANarrowLink(int roundTripMillis) {
        assertThat(run(10, roundTripMillis).longestMillis - roundTripMillis).isLessThan(500);
    }

    @Test
    void shrinksWhenTheLinkBecomesNarrow() {
        var _ = run(1000, 80);
        var _ = run(10, 80);

        assertThat(run(10, 80).longestMillis).isLessThan(600);
    }

    @Test
    void keepsRoomForReaders() {
        assertThat(window.tryTake(FetchWindow.LEAST_OCTETS, false)).isTrue();

        assertThat(window.tryTake(1, false)).isFalse();
        assertThat(window.tryTake(BlobCodec.CHUNK_BYTES, true)).isTrue();
    }

    @Test
    void asksTheNearestNodeFirstUnlessItWasSilentLately() {
        assertThat(window.tryTake(3, false)).isTrue();
        window.answered(FAR, 1, 80 * MILLI);
        window.answered(NEAR, 1, MILLI);
        assertThat(window.nearestFirst(List.of(FAR, NEAR), 0)).startsWith(NEAR);

        window.unanswered(NEAR, 1);

        assertThat(window.nearestFirst(List.of(NEAR, FAR), 0)).startsWith(FAR);
        assertThat(window.nearestFirst(List.of(NEAR, FAR), FetchWindow.MEMORY.toNanos()))
                .startsWith(NEAR);
    }

    private Run run(int megabits, int roundTripMillis) {
        Queue<Call> calls = new ArrayDeque<>();
        long now = 0;
        long linkFree = 0;
        long longest = 0;
        long octets = 0;
        int sent = 0;
        while (sent < 3000 || !calls.isEmpty()) {
            int next = CHUNKS[sent % CHUNKS.length];
            if (sent < 3000 && window.tryTake(next, false)) {
                linkFree = Math.max(linkFree, now) + next * 8000L / megabits;
                calls.add(new Call(next, now, linkFree + roundTripMillis * MILLI));
                sent++;
            } else {
                Call call = calls.remove();
                now = call.ends;
                octets += call.octets;
                longest = Math.max(longest, now - call.begun);
                window.answered(FAR, call.octets, now - call.begun);
            }
        }
        return new Run(octets * 8000 / now, longest / MILLI);
    }
}
