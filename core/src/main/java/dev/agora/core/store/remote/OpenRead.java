package dev.agora.core.store.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.row.Table;
import dev.agora.core.wireformat.read.RangeRecord;
import dev.agora.core.wireformat.read.ReadAnswer;
import dev.agora.core.wireformat.read.ReadRequest;
import dev.agora.core.wireformat.read.RowRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One read of another node. Its thread holds the snapshot and answers the calls, until it is interrupted or none has come for a while. */
final class OpenRead {
    /** Octets of rows after which an answer ends. It has a second to arrive, also at 10 Mbit/s and beside others. */
    private static final int ENOUGH_OCTETS = 256 * 1024;

    /** Rows that do not fit an answer are read again for the next one, so few are read ahead. */
    private static final int KEYS_AT_ONCE = 32;

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final Duration patience;

    OpenRead(Duration patience) {
        this.patience = patience;
    }

    Duration patience() {
        return patience;
    }

    /** Answers calls on {@code rows}. */
    void run(StateReader rows) {
        Place place = Place.of(rows);
        Call call = next();
        while (call != null) {
            try {
                call.answer.complete(
                        answer(rows, call.request).setPlace(place.toRecord()).build());
            } catch (RuntimeException failed) {
                call.answer.completeExceptionally(failed);
            }
            call = next();
        }
    }

    private @Nullable Call next() {
        try {
            return calls.poll(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException over) {
            return null;
        }
    }

    /** Has the thread answer a call. */
    CompletableFuture<ReadAnswer> ask(ReadRequest request) {
        CompletableFuture<ReadAnswer> answer = new CompletableFuture<>();
        calls.add(new Call(request, answer));
        return answer;
    }

    private static ReadAnswer.Builder answer(StateReader rows, ReadRequest request) {
        Table table = Table.valueOf(request.getTable());
        return request.hasRange() ? range(rows, table, request.getRange()) : values(rows, table, request.getKeysList());
    }

    private static ReadAnswer.Builder values(StateReader rows, Table table, List<ByteString> keys) {
        ReadAnswer.Builder answer = ReadAnswer.newBuilder();
        int octets = 0;
        List<byte @Nullable []> values = List.of();
        for (int at = 0; at < keys.size() && octets <= ENOUGH_OCTETS; at++) {
            if (at % KEYS_AT_ONCE == 0) {
                List<ByteString> next = keys.subList(at, Math.min(keys.size(), at + KEYS_AT_ONCE));
                values = rows.getAll(
                        table, next.stream().map(ByteString::toByteArray).toList());
            }
            byte[] value = values.get(at % KEYS_AT_ONCE);
            answer.addRows(
                    value == null
                            ? RowRecord.newBuilder().setAbsent(true)
                            : RowRecord.newBuilder().setValue(UnsafeByteOperations.unsafeWrap(value)));
            octets += value == null ? 0 : value.length;
        }
        return answer;
    }

    private static ReadAnswer.Builder range(StateReader rows, Table table, RangeRecord range) {
        ReadAnswer.Builder answer = ReadAnswer.newBuilder();
        int[] octets = {0};
        rows.scan(table, range.getFrom().toByteArray(), range.getTo().toByteArray(), (key, value) -> {
            if (answer.getRowsCount() == range.getMost() || octets[0] > ENOUGH_OCTETS) {
                answer.setMore(true);
                return false;
            }
            octets[0] += key.length + value.length;
            answer.addRows(RowRecord.newBuilder()
                    .setKey(UnsafeByteOperations.unsafeWrap(key))
                    .setValue(UnsafeByteOperations.unsafeWrap(value)));
            return true;
        });
        return answer;
    }

    /** A call that waits for the thread. */
    private record Call(ReadRequest request, CompletableFuture<ReadAnswer> answer) {}
}
