package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each message gets its own value, from a read of bounded size. A message here is a number: its share of a read, in percent. */
class ReadAheadTest {
    private final List<List<Integer>> reads = new ArrayList<>();
    private final ReadAhead<Integer, String> ahead = new ReadAhead<>(
            List.of(10, 40, 50, 20, 300, 1, 2), percent -> percent * ReadAhead.WINDOW_OCTETS / 100, this::read);

    @Test
    void readsTogetherWhatFitsAndALargeValueAlone() {
        List<String> values = IntStream.range(0, 7).mapToObj(ahead::get).toList();

        assertThat(values).containsExactly("10", "40", "50", "20", "300", "1", "2");
        assertThat(ahead.get(4)).isEqualTo("300");
        assertThat(reads).containsExactly(List.of(10, 40, 50), List.of(20, 1, 2), List.of(300));
    }

    @Test
    void readsFromTheMessageThatIsAskedFor() {
        assertThat(ahead.get(5)).isEqualTo("1");
        assertThat(ahead.get(2)).isEqualTo("50");

        assertThat(reads).containsExactly(List.of(1, 2), List.of(50, 20, 1, 2));
    }

    private List<String> read(List<Integer> messages) {
        reads.add(messages);
        return messages.stream().map(String::valueOf).toList();
    }
}
