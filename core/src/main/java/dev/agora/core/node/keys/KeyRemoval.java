package dev.agora.core.node.keys;

import com.google.protobuf.BoolValue;
import dev.agora.core.crypto.KeyFingerprint;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.membership.KeyReport;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.wireformat.gossip.KeyRemovalRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls other nodes to remove the cluster keys that this node has removed. Gossip tells them too, but whoever has a removed key can forge gossip at nodes that
 * still accept it. Nobody can forge an answer with it, because this node no longer trusts its certificates. Safe for all threads.
 */
public final class KeyRemoval {
    private static final Logger log = LoggerFactory.getLogger(KeyRemoval.class);
    private static final String METHOD = "cluster-key-remove";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Keychain keychain;
    private final NodeRpc rpc;

    /** Answers the calls of other nodes from now on. */
    public KeyRemoval(Keychain keychain, NodeRpc rpc) {
        this.keychain = keychain;
        this.rpc = rpc;
        rpc.serveRecords(METHOD, KeyRemovalRequest.parser(), (_, request) -> BoolValue.of(remove(request)));
    }

    /** Calls each of these nodes once, and returns those that did not confirm. This node must have removed a key. Blocks for up to three seconds. */
    public List<NodeId> unconfirmed(List<NodeId> nodes) {
        KeyReport own = KeyReport.of(keychain.ring());
        byte[] request = KeyRemovalRequest.newBuilder()
                .addAllClusterKeys(
                        own.accepted().stream().map(KeyFingerprint::value).toList())
                .setRemovedKey(own.removed().orElseThrow().value())
                .build()
                .toByteArray();
        List<CompletableFuture<Boolean>> answers =
                nodes.stream().map(node -> call(node, request)).toList();
        return IntStream.range(0, nodes.size())
                .filter(index -> !answers.get(index).join())
                .mapToObj(nodes::get)
                .toList();
    }

    private CompletableFuture<Boolean> call(NodeId node, byte[] request) {
        return rpc.callForRecord(node, METHOD, request, BoolValue.parser(), TIMEOUT)
                .thenApply(BoolValue::getValue)
                .exceptionally(failure -> {
                    log.debug("node {} did not confirm the removal of a cluster key: {}", node, failure.getMessage());
                    return false;
                })
                .toCompletableFuture();
    }

    private boolean remove(KeyRemovalRequest request) {
        KeyFingerprint removed = new KeyFingerprint(request.getRemovedKey());
        KeyReport theirs = new KeyReport(
                request.getClusterKeysList().stream().map(KeyFingerprint::new).toList(), Optional.of(removed));
        keychain.catchUp(theirs::prune);
        return keychain.ring().find(removed).isEmpty();
    }
}
