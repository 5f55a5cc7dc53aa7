package dev.agora.core.event;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.agora.core.wireformat.event.BatchRecord;
import java.util.Set;

/** The kinds of events that the golden files hold and no version has published. */
public final class RetiredKinds {
    private static final Set<Integer> KINDS = Set.of(2, 3, 10, 11);

    private RetiredKinds() {}

    /** An encoded batch without them; all other events keep their bytes. */
    public static byte[] without(byte[] batch) throws InvalidProtocolBufferException {
        BatchRecord record = BatchRecord.parser().parseFrom(batch, 1, batch.length - 1);
        BatchRecord rest = record.toBuilder()
                .clearEvents()
                .addAllEvents(record.getEventsList().stream()
                        .filter(event -> !KINDS.contains(event.getKind()))
                        .toList())
                .build();
        return ByteString.copyFrom(batch, 0, 1).concat(rest.toByteString()).toByteArray();
    }
}
