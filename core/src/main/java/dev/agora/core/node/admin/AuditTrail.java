package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminMethod;
import dev.agora.core.admin.AdminTrail;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.write.OperationWriter;
import dev.agora.core.wireformat.store.AuditRow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records who changed what: in the node's log at once, and in the replicated store as soon as there is a leader. Until then only this
 * node shows a record, and a restart leaves only the line in its log. The
 * last thousand are kept. Safe for all threads; only its lane blocks.
 */
final class AuditTrail implements AdminTrail, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AuditTrail.class);
    private static final String PREFIX = "Audit/";
    private static final int MOST_KEPT = 1000;
    /** To look for the oldest records costs a read of all, and of those that RocksDB has not yet forgotten, so it is done once in so many changes. */
    private static final int BETWEEN_LOOKS = 100;

    private static final int LONGEST_WORDS = 500;
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final Store store;
    private final OperationWriter writer;
    private final NodeId self;
    private final WallClock clock;
    private final Lane lane = new Lane("audit-trail");
    /** The records that this node's store lacks so far, by key. */
    private final Map<String, byte[]> waiting = new ConcurrentHashMap<>();
    /** Guarded by this. */
    private long lastMillis;

    /** Records stored since the start; confined to the lane. */
    private long stored;

    AuditTrail(Store store, OperationWriter writer, NodeId self, WallClock clock) {
        this.store = store;
        this.writer = writer;
        this.self = self;
        this.clock = clock;
    }

    @Override
    public void called(String who, String method, JsonNode arguments, Optional<String> refusal) {
        AdminMethod.of(method)
                .flatMap(known -> known.deed(arguments))
                .map(AuditTrail::line)
                .ifPresent(deed -> {
                    String reason = line(refusal.orElse(""));
                    log.info("{} {}{}", who, deed, reason.isEmpty() ? "" : "; refused: " + reason);
                    AuditRow row = AuditRow.newBuilder()
                            .setAtMillis(clock.instant().toEpochMilli())
                            .setNode(self.value())
                            .setWho(who)
                            .setDeed(deed)
                            .setRefusal(reason)
                            .build();
                    store(row);
                });
    }

    /** One bounded line: an argument must not forge a line of the log, nor steer the terminal that shows it. */
    private static String line(String words) {
        String cut = words.length() <= LONGEST_WORDS ? words : words.substring(0, LONGEST_WORDS) + "\u2026";
        return cut.replaceAll("\\p{Cc}", "?");
    }

    private synchronized void store(AuditRow row) {
        // Keys sort by time, and no two of a node are the same. Keys in the future would outlast all others.
        boolean wasAhead = lastMillis - row.getAtMillis() > Duration.ofDays(1).toMillis();
        lastMillis = wasAhead ? row.getAtMillis() : Math.max(row.getAtMillis(), lastMillis + 1);
        String key = "%s%013d-%d".formatted(PREFIX, lastMillis, self.value());
        byte[] value = RowCodec.seal(row);
        waiting.put(key, value);
        lane.execute(() -> put(key, value));
    }

    private void put(String key, byte[] value) {
        switch (writer.write(new Command.PutSetting(key, value))) {
            case CommitOutcome.Committed<?> _ -> forgetOldest();
            case CommitOutcome.Rejected<?>(String reason) -> log.warn("the record of a change was refused: {}", reason);
            case CommitOutcome.NotLeader<?> _, CommitOutcome.Unknown<?> _ -> {
                var _ = lane.after(PAUSE, () -> put(key, value));
                return;
            }
        }
        waiting.remove(key);
    }

    private void forgetOldest() {
        if (stored++ % BETWEEN_LOOKS != 0) {
            return;
        }
        List<String> keys =
                store.read(reads -> reads.settings(PREFIX)).keySet().stream().toList();
        for (String oldest : keys.subList(0, Math.max(0, keys.size() - MOST_KEPT))) {
            writer.write(new Command.PutSetting(oldest, new byte[0]));
        }
    }

    /** {@code x:Audit/get}. */
    JsonNode get(JsonNode arguments) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        NavigableMap<String, byte[]> all = new TreeMap<>(waiting); // First, for they move into the store.
        all.putAll(store.read(reads -> reads.settings(PREFIX)));
        List<byte[]> newest =
                all.sequencedValues().reversed().stream().limit(MOST_KEPT).toList();
        for (byte[] bytes : newest) {
            AuditRow row = RowCodec.open(AuditRow.parser(), bytes);
            ObjectNode entry = list.addObject()
                    .put("at", Instant.ofEpochMilli(row.getAtMillis()).toString())
                    .put("node", row.getNode())
                    .put("who", row.getWho())
                    .put("deed", row.getDeed());
            if (!row.getRefusal().isEmpty()) {
                entry.put("refusal", row.getRefusal());
            }
        }
        return list;
    }

    @Override
    public void close() {
        lane.close();
    }
}
