package dev.agora.core.node.replica;

import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;

/**
 * Stores the keys that this node has sealed with before, so that new nodes can open secrets such as the coordinator's password. That is needed when the node stood
 * alone, and when a key came into use without {@code agora cluster key use}. Runs on a lane of its own, which rests on nodes that only ever had one key.
 */
public final class FormerKeys {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Replication replication;
    private final OperationWriter writer;
    private final Lane lane = new Lane("former-keys");

    private FormerKeys(Replication replication, OperationWriter writer) {
        this.replication = replication;
        this.writer = writer;
    }

    /** Looks whenever the node begins to take mail, and whenever its keys change. The lane is the caller's to close. */
    public static Lane start(Replication replication, OperationWriter writer) {
        FormerKeys keys = new FormerKeys(replication, writer);
        replication.raft().readiness().listen(_ -> keys.look());
        replication.secret().cluster().keychain().listen(_ -> keys.look());
        return keys.lane;
    }

    private void look() {
        if (replication.secret().hasFormerKeys()) {
            lane.retry(PAUSE, this::give);
        }
    }

    /** Returns whether nothing is left to do for now. Only a replica that has caught up knows which keys the cluster has, and would take none of them away. */
    private boolean give() {
        if (!replication.raft().readiness().now().isReady()) {
            return true;
        }
        if (!writer.catchUp()) {
            return false;
        }
        var missing = replication.secret().sealMissing(replication.served());
        missing.ifPresent(keys -> writer.write(new Command.PutSetting(StoreSecret.FORMER, keys)));
        return missing.isEmpty();
    }
}
