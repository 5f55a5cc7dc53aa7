package dev.agora.core.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Caches;
import dev.agora.core.wireformat.push.PostAnswer;
import dev.agora.core.wireformat.push.PostRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the node from which a post leaves. That is this node until a push service does not answer it; then the others take turns, and the first one
 * that gets an answer stays. So one node without a way out costs no pushes (ADR 115). Safe for all threads; blocks.
 */
final class PushRoutes {
    private static final Logger log = LoggerFactory.getLogger(PushRoutes.class);
    private static final String METHOD = "push-post";
    /** Longer than the other node's post, so that the next post does not overtake it. */
    private static final Duration CALL_LIMIT = PushClient.POST_LIMIT.plusSeconds(5);
    /** After this time this node tries by itself again. It is longer than any pause between two tries. */
    private static final Duration REMEMBERED = Duration.ofHours(2);

    private static final int MOST_SERVICES = 10_000;
    /** A user chooses how long a post takes, and writes need the calls of node RPC too. */
    static final int MOST_FOR_OTHERS = 256;

    private final PushClient client;
    private final Membership membership;
    private final NodeRpc rpc;
    private final Semaphore forOthers = new Semaphore(MOST_FOR_OTHERS);
    /** By the host and port of a service. */
    private final Cache<String, Route> routes = Caches.builder()
            .maximumSize(MOST_SERVICES)
            .expireAfterWrite(REMEMBERED)
            .build();

    /** Whose turn it is, and how often it has come back to this node. */
    private record Route(NodeId node, int rounds) {}

    /** Posts for other nodes too, so it must be made before the node RPC's server starts. */
    PushRoutes(PushClient client, Membership membership, NodeRpc rpc) {
        this.client = client;
        this.membership = membership;
        this.rpc = rpc;
        rpc.serveRecords(METHOD, PostRequest.parser(), (_, request) -> postForOther(request));
    }

    /** Makes one try, as {@link PushClient#post} does. */
    int post(String address, Subscription subscription, String message) throws IOException {
        String service = String.valueOf(URI.create(subscription.url()).getRawAuthority());
        MembershipView view = membership.view();
        NodeId self = view.self().id();
        Route known = routes.get(service, _ -> new Route(self, 0));
        List<NodeId> nodes = round(view, known);
        int turn = Math.max(0, nodes.indexOf(known.node));
        try {
            for (; turn != 0; turn = (turn + 1) % nodes.size()) {
                OptionalInt status = ask(nodes.get(turn), request(address, subscription, message));
                if (status.isPresent()) {
                    return status.getAsInt();
                }
            }
            return client.post(address, subscription, message);
        } catch (PushClient.BusyException here) {
            throw here;
        } catch (IOException silent) {
            turn = (turn + 1) % nodes.size();
            throw silent;
        } finally {
            if (!nodes.get(turn).equals(known.node)) {
                // A post that ends late must not undo the choice of one that ended before it.
                routes.asMap().replace(service, known, new Route(nodes.get(turn), known.rounds + (turn == 0 ? 1 : 0)));
            }
        }
    }

    /** This node, the replicas, and the next front end. Each try doubles a pause, and there may be many front ends without a way out. */
    private static List<NodeId> round(MembershipView view, Route route) {
        List<NodeId> frontEnds = view.livePeers().stream()
                .filter(member -> !member.hasReplica())
                .map(Member::id)
                .toList();
        List<NodeId> nodes = new ArrayList<>(List.of(view.self().id()));
        nodes.addAll(view.otherReplicas());
        if (!frontEnds.isEmpty()) {
            nodes.add(
                    frontEnds.contains(route.node)
                            ? route.node
                            : frontEnds.get(Math.floorMod(route.rounds, frontEnds.size())));
        }
        return nodes;
    }

    private static PostRequest request(String address, Subscription subscription, String message) {
        return PostRequest.newBuilder()
                .setAddress(address)
                .setSubscription(ByteString.copyFrom(subscription.encode()))
                .setMessage(message)
                .build();
    }

    /** Empty when the node does not take the call, as one of an earlier version. */
    private OptionalInt ask(NodeId node, PostRequest request) throws IOException {
        try {
            PostAnswer answer = rpc.callForRecord(node, METHOD, request.toByteArray(), PostAnswer.parser(), CALL_LIMIT)
                    .toCompletableFuture()
                    .join();
            if (!answer.hasStatus()) {
                throw new IOException("on node " + node + ": " + answer.getFailure());
            }
            return OptionalInt.of(answer.getStatus());
        } catch (CompletionException failed) {
            log.debug("node {} does not post for this one: {}", node, failed.getMessage());
            return OptionalInt.empty();
        }
    }

    private PostAnswer postForOther(PostRequest request) {
        Subscription subscription =
                Subscription.decode(request.getSubscription().toByteArray());
        if (!forOthers.tryAcquire()) {
            return PostAnswer.newBuilder()
                    .setFailure(MOST_FOR_OTHERS + " posts for other nodes are under way")
                    .build();
        }
        try {
            int status = client.post(request.getAddress(), subscription, request.getMessage());
            return PostAnswer.newBuilder().setStatus(status).build();
        } catch (IOException | IllegalArgumentException failed) {
            return PostAnswer.newBuilder().setFailure(failed.toString()).build();
        } finally {
            forOthers.release();
        }
    }
}
