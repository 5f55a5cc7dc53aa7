package dev.agora.core.node.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.RandomId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.blob.BlobCondition;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.wire.jmap.call.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Digests this node's replica for the node that verifies, one run at a time; the present run is guarded by this object. Each request is the marker's id as text,
 * each answer a JSON object.
 */
public final class DigestServer implements AutoCloseable {
    /** Begins to wait for the marker. The answer has {@code busy} while another run is under way. */
    static final String BEGIN = "verify-begin";

    /** Asks for the report, see {@link DigestRun#ask}. */
    static final String ASK = "verify-ask";

    /** Ends the run. */
    static final String END = "verify-end";

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

    private final RocksStore store;
    private final BlobCheck blobs;
    private final Ticker ticker;
    private @Nullable DigestRun present;
    private boolean isClosed;

    /** Serves other nodes at once. To be closed before the store. */
    public DigestServer(RocksStore store, BlobCheck blobs, NodeRpc rpc, Ticker ticker) {
        this.store = store;
        this.blobs = blobs;
        this.ticker = ticker;
        rpc.serve(BEGIN, handler(this::begin));
        rpc.serve(ASK, handler(this::ask));
        rpc.serve(END, handler(this::end));
    }

    /** Ends the run that is under way. Idempotent. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (present != null) {
            present.stop();
        }
    }

    private static NodeRpc.Handler handler(Function<OperationId, JsonNode> answer) {
        return (_, request) -> Json.write(
                answer.apply(RandomId.parse(new String(request, StandardCharsets.US_ASCII), OperationId::new)));
    }

    private synchronized JsonNode begin(OperationId marker) {
        if (isClosed) {
            return problem("it stops");
        }
        if (present != null && !present.isOver()) {
            return Json.object().put("busy", true);
        }
        present = new DigestRun(marker, store.pinAt(marker), blobs, ticker);
        present.start();
        return Json.object();
    }

    private JsonNode ask(OperationId marker) {
        Optional<DigestRun> run = run(marker);
        try {
            return run.isPresent() ? run.get().ask(ANSWER_WITHIN) : problem("it was started again meanwhile");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return problem("it stops");
        }
    }

    private synchronized JsonNode end(OperationId marker) {
        run(marker).ifPresent(DigestRun::stop);
        return Json.object();
    }

    private synchronized Optional<DigestRun> run(OperationId marker) {
        return Optional.ofNullable(present).filter(run -> run.marker().equals(marker));
    }

    /** The answer of a replica that cannot be checked. */
    static ObjectNode problem(String words) {
        return Json.object().put("problem", words);
    }

    /** Checks the file of a large blob. */
    @FunctionalInterface
    public interface BlobCheck {
        /** Reads the whole file; {@code mayWait} lets it wait for a file that another node has to give. */
        BlobCondition check(LargeBlob blob, boolean mayWait);
    }
}
