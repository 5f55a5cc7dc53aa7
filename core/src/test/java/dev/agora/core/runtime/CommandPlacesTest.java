package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three commands for each account, and two shared places. */
class CommandPlacesTest {
    private final CommandPlaces places = new CommandPlaces(new Places(3), 2);

    /** Seen in the attack "parameters" by four accounts: 64 commands filled the heap. */
    @Test
    void whileOthersHoldTheSharedPlacesAnAccountRunsOneCommandAfterAnother() {
        assertThat(occupy("eve", 3)).allMatch(Occupant::hasPlace);
        List<Occupant> ann = occupy("ann", 2);
        assertThat(ann).extracting(Occupant::hasPlace).containsExactly(true, false);

        ann.getFirst().leave();

        assertThat(ann.getLast().hasPlace()).isTrue();
    }

    @Test
    void aSharedPlaceGoesToTheAccountWithTheFewestCommands() {
        List<Occupant> eve = occupy("eve", 2);
        List<Occupant> mallory = occupy("mallory", 3);
        List<Occupant> ann = occupy("ann", 2);

        eve.getFirst().leave();

        assertThat(ann).allMatch(Occupant::hasPlace);
        assertThat(mallory).extracting(Occupant::hasPlace).containsExactly(true, true, false);
    }

    @Test
    void commandsThatWaitCountTowardsTheLimitOfTheirAccount() {
        var _ = occupy("eve", 3);
        List<Occupant> ann = occupy("ann", 3);
        assertThat(places.tryTake("ann")).isEmpty();

        ann.forEach(Occupant::leave);

        assertThat(places.tryTake("ann")).isPresent();
    }

    private List<Occupant> occupy(String account, int commands) {
        return Stream.generate(() -> new Occupant(stay -> {
                    try (var _ = places.take(account)) {
                        stay.run();
                    }
                }))
                .limit(commands)
                .toList();
    }
}
