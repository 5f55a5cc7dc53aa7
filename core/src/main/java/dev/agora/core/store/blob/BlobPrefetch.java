package dev.agora.core.store.blob;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.LargeBlob;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the large blobs that a cluster names to a node that is about to join it. So a node that lost its disk votes again only when the blobs
 * have as many copies as before. Members list their blobs page by page: octets 8, digest 32 each. Blocks; safe for all threads.
 */
final class BlobPrefetch {
    private static final String METHOD = "blob-names";
    private static final int PAGE = 1000;
    private static final int ENTRY_BYTES = Long.BYTES + BlobId.BYTES;

    /** Each round asks a member in turn, and five vote at most unless the operator wants more. */
    static final int MOST_SHORT_ROUNDS = 6;

    private static final Logger log = LoggerFactory.getLogger(BlobPrefetch.class);

    private final BlobFiles files;
    private final BlobFetcher fetcher;
    private final NodeRpc rpc;
    private final Duration timeout;

    /** The name up to which all pages are done, and the rounds that did not get all of the next page. Guarded by this. */
    private byte[] after = new byte[0];

    private int shortRounds;

    BlobPrefetch(BlobFiles files, BlobFetcher fetcher, NodeRpc rpc, Duration timeout) {
        this.files = files;
        this.fetcher = fetcher;
        this.rpc = rpc;
        this.timeout = timeout;
    }

    /** Lists this node's blobs to nodes that join, once it is a member. Before that its store may be empty. */
    void serve(Store store, BooleanSupplier isMember) {
        rpc.serve(METHOD, (caller, after) -> {
            if (!isMember.getAsBoolean()) {
                throw new IllegalStateException("this node is still joining itself");
            }
            List<LargeBlob> page = store.read(reads -> reads.largeBlobsAfter(after, PAGE));
            ByteBuffer answer = ByteBuffer.allocate(page.size() * ENTRY_BYTES);
            page.forEach(blob -> answer.putLong(blob.octets()).put(blob.blob().toByteArray()));
            return answer.array();
        });
    }

    /**
     * Fetches all that {@code member} names and this node lacks. What several rounds did not bring is left to the fetching after the join: a blob that no node has must not keep
     * all nodes out.
     *
     * @throws IOException when one could not be had: try again, with any member; that goes on at the same page
     */
    synchronized void run(NodeId member) throws IOException, InterruptedException {
        for (List<LargeBlob> page = ask(member); !page.isEmpty(); page = ask(member)) {
            fetch(member, page);
            after = page.getLast().blob().toByteArray();
            if (shortRounds < MOST_SHORT_ROUNDS) { // Else blobs are lost, and further pages do not wait for theirs.
                shortRounds = 0;
            }
        }
        after = new byte[0];
    }

    private void fetch(NodeId member, List<LargeBlob> page) throws IOException {
        int fetched = 0;
        int lacking = 0;
        for (LargeBlob blob : page) {
            if (!files.pin(blob.blob(), blob.octets())) {
                boolean isFetched = fetcher.fetchFrom(member, blob);
                fetched += isFetched ? 1 : 0;
                lacking += isFetched ? 0 : 1;
            }
        }
        if (fetched > 0) {
            log.info("{} large blobs fetched from node {} before joining", fetched, member);
        }
        if (lacking > 0) {
            if (++shortRounds < MOST_SHORT_ROUNDS) {
                throw new IOException("node " + member + " did not give " + lacking + " large blobs");
            }
            log.warn(
                    "{} large blobs were not to be had in {} rounds; this node joins without them, and keeps asking",
                    lacking,
                    MOST_SHORT_ROUNDS);
        }
    }

    private List<LargeBlob> ask(NodeId member) throws IOException, InterruptedException {
        ByteBuffer answer;
        try {
            answer = ByteBuffer.wrap(rpc.call(member, METHOD, after, timeout)
                    .toCompletableFuture()
                    .get());
        } catch (ExecutionException failed) {
            throw new IOException("node " + member + " did not list its large blobs: " + failed.getMessage(), failed);
        }
        List<LargeBlob> page = new ArrayList<>();
        while (answer.remaining() >= ENTRY_BYTES) {
            long octets = answer.getLong();
            byte[] digest = new byte[BlobId.BYTES];
            answer.get(digest);
            page.add(new LargeBlob(BlobId.of(digest), octets));
        }
        return page;
    }
}
