package dev.agora.core.mail;

import java.lang.ref.SoftReference;
import java.util.List;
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
    private SoftReference<List<V>> window = new SoftReference<>(null);

    private int first;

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

    /** The value of the message at an index. Ascending indexes share their reads. */
    public V get(int index) {
        List<V> values = window.get();
        if (values == null || index < first || index >= first + values.size()) {
            values = read.apply(messages.subList(index, end(index)));
            window = new SoftReference<>(values);
            first = index;
        }
        return values.get(index - first);
    }

    private int end(int from) {
        long taken = 0;
        for (int index = from; index < messages.size(); index++) {
            taken += octets.applyAsLong(messages.get(index));
            if (taken > WINDOW_OCTETS && index > from) {
                return index;
            }
        }
        return messages.size();
    }
}
