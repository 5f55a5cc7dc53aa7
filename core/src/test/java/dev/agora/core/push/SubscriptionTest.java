package dev.agora.core.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.ChangeType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes of two versions read each other's subscriptions. */
class SubscriptionTest {
    @Test
    void passesOverATypeOfALaterVersion() {
        String stored = stored(Set.of(ChangeType.EMAIL, ChangeType.THREAD)).replace("THREAD", "CALENDAR");

        assertThat(typesOf(stored)).containsExactly(ChangeType.EMAIL);
    }

    @Test
    void allTypesIncludeThoseThatAnEarlierVersionDidNotKnow() {
        String stored = stored(EnumSet.allOf(ChangeType.class)).replace("\"THREAD\",", "");

        assertThat(typesOf(stored)).containsExactlyInAnyOrder(ChangeType.values());
    }

    private static String stored(Set<ChangeType> types) {
        var subscription = new Subscription(
                "phone", "https://push.example", Optional.empty(), "code", true, Instant.EPOCH, types, "first");
        return new String(subscription.encode(), StandardCharsets.UTF_8);
    }

    private static Set<ChangeType> typesOf(String stored) {
        return Subscription.decode(stored.getBytes(StandardCharsets.UTF_8)).types();
    }
}
