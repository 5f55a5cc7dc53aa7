package dev.agora.core.node.verify;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminSink;
import dev.agora.core.admin.AdminStream;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.OperationId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * {@code x:Cluster/verify}: tells each replica of a marker, writes the marker into the log, and collects the digests that the replicas make at that entry. Sends
 * an item with the {@code rows} and large blobs read so far about each second. Works on any node; safe for all threads.
 *
 * @param status names the replicas
 * @param writer writes a command under an operation id
 */
public record Verification(
        Supplier<LogStatus> status,
        BiFunction<OperationId, Command, CommitOutcome<Applied>> writer,
        NodeRpc rpc,
        RandomSource random)
        implements AdminStream {
    /** Nobody writes this setting, so removing it changes nothing. Every version applies that command. */
    private static final String NO_SETTING = "verify";

    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

    /** Calls in a row that may fail. A run takes hours, and one lost connection must not spoil it. */
    private static final int MOST_MISSES = 5;

    private static final int PAUSE_SECONDS = 3;
    private static final String UNREACHED = "unreached";

    @Override
    public JsonNode stream(JsonNode arguments, AdminSink items) throws AdminException, InterruptedException {
        List<NodeId> replicas = status.get().replicas();
        if (replicas.isEmpty()) {
            throw new AdminException("this node knows no replicas yet; 'agora cluster status' says why");
        }
        OperationId marker = random.operationId();
        try {
            SortedMap<NodeId, JsonNode> reports = callAll(replicas, DigestServer.BEGIN, marker);
            if (reports.values().stream().anyMatch(answer -> answer.has("busy"))) {
                throw new AdminException("another verification is under way: wait for its end. One that nobody waits"
                        + " for ends within " + DigestRun.PATIENCE.toSeconds() + " s");
            }
            long entry = mark(marker);
            collect(reports, marker, items);
            return Verdict.of(entry, reports);
        } finally {
            for (NodeId replica : replicas) {
                var _ = call(replica, DigestServer.END, marker); // A replica that misses it gives up by itself.
            }
        }
    }

    /** Writes the marker; returns the index of its entry. */
    private long mark(OperationId marker) throws AdminException {
        if (writer.apply(marker, new Command.PutSetting(NO_SETTING, new byte[0]))
                instanceof CommitOutcome.Committed<Applied>(Applied applied)) {
            return applied.entryIndex();
        }
        throw new AdminException("replicas are compared at a new entry of the log, and the cluster takes none now;"
                + " 'agora cluster status' says why");
    }

    /** Asks until each replica has reported or failed. A replica holds its answer back for a second, which sets the pace. */
    private void collect(SortedMap<NodeId, JsonNode> reports, OperationId marker, AdminSink items)
            throws AdminException, InterruptedException {
        Map<NodeId, Integer> misses = new HashMap<>();
        for (List<NodeId> open = unfinished(reports); !open.isEmpty(); open = unfinished(reports)) {
            callAll(open, DigestServer.ASK, marker).forEach((node, answer) -> {
                if (!answer.has(UNREACHED) || misses.merge(node, 1, Integer::sum) == MOST_MISSES) {
                    reports.put(node, answer);
                    misses.remove(node);
                }
            });
            if (!misses.isEmpty()) {
                TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
            }
            long rows = reports.values().stream()
                    .mapToLong(report ->
                            report.path("rows").asLong() + report.path("blobs").asLong())
                    .sum();
            if (!items.send(Json.object().put("rows", rows))) {
                throw new AdminException("the verification was given up, because nobody waits for it");
            }
        }
    }

    private static List<NodeId> unfinished(Map<NodeId, JsonNode> reports) {
        return reports.entrySet().stream()
                .filter(report ->
                        !report.getValue().has("digests") && !report.getValue().has("problem"))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Calls all nodes at once; a call that fails counts as an answer with a problem. */
    private SortedMap<NodeId, JsonNode> callAll(List<NodeId> nodes, String method, OperationId marker)
            throws InterruptedException {
        List<CompletableFuture<byte[]>> calls =
                nodes.stream().map(node -> call(node, method, marker)).toList();
        SortedMap<NodeId, JsonNode> answers = new TreeMap<>();
        for (int place = 0; place < nodes.size(); place++) {
            answers.put(nodes.get(place), answer(calls.get(place)));
        }
        return answers;
    }

    private CompletableFuture<byte[]> call(NodeId node, String method, OperationId marker) {
        return rpc.call(node, method, marker.toString().getBytes(StandardCharsets.US_ASCII), CALL_LIMIT)
                .toCompletableFuture();
    }

    private static JsonNode answer(CompletableFuture<byte[]> call) throws InterruptedException {
        try {
            return Json.read(call.get());
        } catch (ExecutionException | IOException failed) {
            Throwable cause = failed.getCause();
            return DigestServer.problem("it is down, cut off or of an older version ("
                            + (cause == null ? failed : cause).getMessage() + ")")
                    .put(UNREACHED, true);
        }
    }
}
