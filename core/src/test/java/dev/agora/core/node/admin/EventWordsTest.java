package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.event.ClusterEvent.StateChanged;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Events as the page and {@code agora events tail} show them. */
final class EventWordsTest {
    @Test
    void namesEachPositionOnce() {
        StateChanged changed = new StateChanged(
                new AccountId(7),
                Map.of(
                        ChangeType.MAILBOX, new Position(9),
                        ChangeType.EMAIL, new Position(9),
                        ChangeType.THREAD, new Position(4)));

        assertThat(EventWords.text(changed)).isEqualTo("account 7: threads at 4; mailboxes, messages at 9");
    }
}
