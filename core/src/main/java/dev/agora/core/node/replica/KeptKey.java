package dev.agora.core.node.replica;

import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;
import java.util.Optional;

/**
 * Shares the key of a formerly standalone node with the cluster, so that other nodes can open the secrets it sealed,
 * such as the coordinator's password. Does so as soon as the node takes mail, which is before others have joined it, on
 * a lane of its own, which rests on nodes that never stood alone.
 */
public final class KeptKey {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final StoreSecret secret;
    private final Replication replication;
    private final OperationWriter writer;
    private final Lane lane = new Lane("kept-key");

    private KeptKey(Replication replication, OperationWriter writer) {
        this.secret = replication.secret();
        this.replication = replication;
        this.writer = writer;
    }

    /** Begins to wait for that moment. The lane is the caller's to close. */
    public static Lane start(Replication replication, OperationWriter writer) {
        KeptKey key = new KeptKey(replication, writer);
        if (key.secret.stoodAlone()) {
            replication.raft().readiness().listen(now -> {
                if (now.isReady()) {
                    key.lane.execute(key::give);
                }
            });
        }
        return key.lane;
    }

    /** Only a replica that has caught up knows which keys the cluster has, and would take none of them away. */
    private void give() {
        Optional<byte[]> keys = secret.sealKept(replication.served());
        if (keys.isPresent() && replication.raft().readiness().now().isReady()) {
            writer.write(new Command.PutSetting(StoreSecret.FORMER, keys.get()));
            var _ = lane.after(PAUSE, this::give); // Looks whether it arrived.
        }
    }
}
