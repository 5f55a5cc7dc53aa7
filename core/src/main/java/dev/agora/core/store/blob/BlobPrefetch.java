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
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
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

    /** Blobs that are fetched side by side. Each waits for two calls at least, and twice for the disk. */
    static final int TOGETHER = 8;

    /** Each round asks a member in turn, and five vote at most unless the operator wants more. */
    static final int MOST_SHORT_ROUNDS = 6;

    private static final Logger log = LoggerFactory.getLogger(BlobPrefetch.class);

    private final BlobFiles files;
    private final BlobFetcher fetcher;
    private final NodeRpc rpc;
    private final Duration timeout;
    private final ExecutorService threads;

    /** The name up to which all pages are done, and the rounds that did not get all of the next page. Guarded by this. */
    private byte[] after = new byte[0];

    private int shortRounds;

    BlobPrefetch(BlobFiles files, BlobFetcher fetcher, NodeRpc rpc, Duration timeout, ExecutorService threads) {
        this.files = files;
        this.fetcher = fetcher;
        this.rpc = rpc;
        this.timeout = timeout;
        this.threads = threads;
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

    private void fetch(NodeId member, List<LargeBlob> page) throws IOException, InterruptedException {
        int lacking = 0;
        for (List<LargeBlob> some :
                page.stream().gather(Gatherers.windowFixed(TOGETHER)).toList()) {
            lacking += fetchTogether(member, some);
        }
        log.info("{} large blobs found here or fetched from node {} before joining", page.size() - lacking, member);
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

    /** Returns how many of the blobs are still missing afterwards. */
    private int fetchTogether(NodeId member, List<LargeBlob> blobs) throws IOException, InterruptedException {
        List<Future<Boolean>> tries = threads.invokeAll(blobs.stream()
                .<Callable<Boolean>>map(blob -> () -> obtain(member, blob))
                .toList());
        if (tries.stream().allMatch(done -> done.state() == Future.State.SUCCESS && done.resultNow())) {
            return 0;
        }
        tries.stream()
                .filter(done -> done.state() == Future.State.FAILED)
                .findFirst()
                .ifPresent(done -> log.info(
                        "a large blob is fetched again: {}", done.exceptionNow().toString()));
        var _ = ask(member); // Throws when the member has fallen silent.
        // One at a time: on a narrow link calls time out behind each other.
        int lacking = 0;
        for (LargeBlob blob : blobs) {
            lacking += obtain(member, blob) ? 0 : 1;
        }
        return lacking;
    }

    /** Files that are here are left to readers and the scrub: to hash them all would keep this node from its vote for hours. */
    private boolean obtain(NodeId member, LargeBlob blob) throws IOException {
        return files.hasDurably(blob.blob(), blob.octets()) || fetcher.fetchFrom(member, blob);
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
