package dev.agora.core.bus.switching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.row.StoredCoordinator;
import dev.agora.core.store.row.StoredCoordinator.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Settings of a coordinator on their way to a node that has only the present cluster key. */
class CoordinatorFieldsTest {
    private static final ClusterKey FORMER = TestKeys.named("the key of a node that stood alone");
    private static final ClusterKey PRESENT = TestKeys.named("the key of the cluster");

    private static CoordinatorFields with(ClusterKey... keys) {
        return new CoordinatorFields(new SecretSealer(() -> List.of(keys), RandomSource.seeded(1)::bytes));
    }

    @Test
    void aRowThatIsToldToAJoiningNodeOpensWithTheKeyInUse() {
        CoordinatorFields before = with(FORMER);
        StoredCoordinator row = new StoredCoordinator(
                7,
                3,
                before.seal("Redis", Map.of("password", "a")),
                new Phase.Prepare(4, before.seal("Nats", Map.of("password", "b")), Instant.EPOCH),
                Optional.empty());
        CoordinatorFields joining = with(PRESENT);

        StoredCoordinator told = with(PRESENT, FORMER).sealAnew(row);

        assertThat(joining.open(row.value())).isEmpty();
        assertThat(joining.open(told.value())).contains(Map.of("password", "a"));
        assertThat(told.phase())
                .isInstanceOfSatisfying(
                        Phase.Prepare.class,
                        change -> assertThat(joining.open(change.target())).contains(Map.of("password", "b")));
        assertThat(told.revision()).isEqualTo(7);
        assertThat(joining.sealAnew(row)).as("it cannot be opened").isEqualTo(row);
    }

    @Test
    void comparesWhatValuesSayAndNotTheirBytes() {
        CoordinatorFields fields = with(PRESENT);
        var value = fields.seal("Redis", Map.of("url", "a"));

        assertThat(fields.differ(value, fields.seal("Redis", Map.of("url", "a"))))
                .isFalse();
        assertThat(fields.differ(value, fields.seal("Redis", Map.of("url", "b"))))
                .isTrue();
        assertThat(fields.differ(value, with(FORMER).seal("Redis", Map.of("url", "b"))))
                .as("it cannot be opened")
                .isFalse();
    }
}
