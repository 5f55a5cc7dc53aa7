package dev.agora.core.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.bus.LoneBus;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.notify.PositionNotifier;
import dev.agora.core.store.write.CommittedChange;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node's sessions hear of the writes that the node accepted itself. */
class ChangeRelayTest {
    private static final AccountId ACCOUNT = new AccountId(1);

    @Test
    void hearsOfItsOwnWriteBeforeItsReplicaAppliesIt(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder);
                LoneBus alone = new LoneBus()) {
            ChangeRelay relay = new ChangeRelay();
            relay.connect(node.notifier, alone.bus(), node.logins);
            Position position = new Position(4711);

            relay.committed(
                    new CommittedChange(Map.of(ACCOUNT, position), Set.of(ChangeType.EMAIL), List.of(), List.of()));

            assertThat(node.notifier.heard(ACCOUNT)).isEqualTo(position);
            assertThat(node.notifier.counts()).isEqualTo(new PositionNotifier.FeedCounts(0, 0, 0, 0));
        }
    }
}
