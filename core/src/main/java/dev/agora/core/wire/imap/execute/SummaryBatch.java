package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.mime.EncodedSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Passes messages on in small batches, whose summaries are read together when the first one is asked for. On a node without a replica each read is a call to
 * another node. Confined to one command.
 */
final class SummaryBatch {
    /** At most half a megabyte of summaries, which a slow client may keep in memory. */
    static final int SIZE = 32;

    private final Function<List<MessageRow>, List<Optional<EncodedSummary>>> read;
    private final Visitor visitor;
    private final List<MessageRow> rows = new ArrayList<>();
    private List<Optional<EncodedSummary>> summaries = List.of();

    /** Takes one message. */
    @FunctionalInterface
    interface Visitor {
        /** The summary is valid during this call, and empty for a message that is gone. */
        void message(MessageRow row, Supplier<Optional<EncodedSummary>> summary);
    }

    SummaryBatch(Function<List<MessageRow>, List<Optional<EncodedSummary>>> read, Visitor visitor) {
        this.read = read;
        this.visitor = visitor;
    }

    void add(MessageRow row) {
        rows.add(row);
        if (rows.size() == SIZE) {
            flush();
        }
    }

    /** Passes on the messages that wait. */
    void flush() {
        for (int index = 0; index < rows.size(); index++) {
            int place = index;
            visitor.message(rows.get(place), () -> summary(place));
        }
        rows.clear();
        summaries = List.of();
    }

    private Optional<EncodedSummary> summary(int place) {
        if (summaries.isEmpty()) {
            summaries = read.apply(List.copyOf(rows));
        }
        return summaries.get(place);
    }
}
