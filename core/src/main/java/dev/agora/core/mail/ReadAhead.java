package dev.agora.core.mail;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Reads a value for each message of a list, and with it those of the next messages. On a front end each read is a call to another node, which costs many times
 * what one more value costs. Confined to one command.
 *
 * @param <M> a message
 * @param <V> what is read of it
 */
public final class ReadAhead<M, V> {
    /** The most that one read takes, unless a single value is larger. A narrow link must carry it before the call times out. */
    static final int WINDOW_OCTETS = 128 * 1024;

    private final List<M> messages;
    private final ToLongFunction<M> octets;
    private final Function<List<M>, List<V>> read;

    /** Forgotten when memory runs short: many slow clients may each keep one. */
    private SoftReference<Map<Integer, V>> window = new SoftReference<>(null);

    /** The value that was last read alone. */
    private SoftReference<Map.Entry<Integer, V>> large = new SoftReference<>(null);

    /**
     * Reads nothing yet.
     *
     * @param octets how much of a read the value of a message takes
     * @param read gives the values of some messages, in their order
     */
    public ReadAhead(List<M> messages, ToLongFunction<M> octets, Function<List<M>, List<V>> read) {
        this.messages = messages;
        this.octets = octets;
        this.read = read;
    }

    /** The value of the message at an index. Ascending indexes share their reads. A value that fills a read is read alone. */
    public V get(int index) {
        if (isLarge(index)) {
            Map.Entry<Integer, V> last = large.get();
            if (last == null || last.getKey() != index) {
                last = Map.entry(index, read.apply(List.of(messages.get(index))).getFirst());
                large = new SoftReference<>(last);
            }
            return last.getValue();
        }
        Map<Integer, V> values = window.get();
        if (values == null || !values.containsKey(index)) {
            values = readFrom(index);
            window = new SoftReference<>(values);
        }
        return Objects.requireNonNull(values.get(index));
    }

    private boolean isLarge(int index) {
        return octets.applyAsLong(messages.get(index)) >= WINDOW_OCTETS;
    }

    private Map<Integer, V> readFrom(int first) {
        List<Integer> indexes = new ArrayList<>();
        long taken = 0;
        for (int index = first; index < messages.size(); index++) {
            if (!isLarge(index)) {
                taken += octets.applyAsLong(messages.get(index));
                if (taken > WINDOW_OCTETS) {
                    break;
                }
                indexes.add(index);
            }
        }
        Map<Integer, V> values = HashMap.newHashMap(indexes.size());
        read.apply(indexes.stream().map(messages::get).toList())
                .forEach(value -> values.put(indexes.get(values.size()), value));
        return values;
    }
}
