package dev.agora.core.raft.formation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Formation among simulated nodes: messages lost and late, nodes crashed at any step, cuts at any step. One seed in, the same trace out. */
class FormationSimTest {
    private static final int SEEDS = 1500;
    private static final int TROUBLED_STEPS = 250;
    private static final int CALM_BEATS = 60;

    /** How the nodes name each other; nodes are numbered from 0. */
    @SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
    enum Naming {
        PAIR(List.of(Set.of(1), Set.of(0))),
        RING_OF_THREE(List.of(Set.of(1), Set.of(2), Set.of(0))),
        RING_OF_FIVE(List.of(Set.of(1), Set.of(2), Set.of(3), Set.of(4), Set.of(0))),
        ALL_NAME_ALL(List.of(Set.of(0, 1, 2, 3), Set.of(0, 1, 2, 3), Set.of(0, 1, 2, 3), Set.of(0, 1, 2, 3))),
        ALL_NAME_A_PAIR(List.of(Set.of(0, 1), Set.of(0, 1), Set.of(0, 1), Set.of(0, 1), Set.of(0, 1))),
        ALL_NAME_ONE_THAT_NAMES_ITSELF(List.of(Set.of(0), Set.of(0), Set.of(0), Set.of(0), Set.of(0))),
        ALL_NAME_ONE_WITHOUT_SEEDS(List.of(Set.of(), Set.of(0), Set.of(0), Set.of(0))),
        CHAIN_TO_A_PAIR(List.of(Set.of(1), Set.of(2), Set.of(3), Set.of(4), Set.of(3)));

        private final List<Set<Integer>> seeds;

        Naming(List<Set<Integer>> seeds) {
            this.seeds = seeds;
        }
    }

    @ParameterizedTest
    @EnumSource(Naming.class)
    void formsExactlyOneClusterWhateverIsCutAndCrashes(Naming naming) {
        for (long seed = 0; seed < SEEDS; seed++) {
            FormationSimulation simulation = new FormationSimulation(naming.seeds, seed);
            for (int step = 0; step < TROUBLED_STEPS; step++) {
                simulation.trouble();
                assertThat(simulation.formed())
                        .as("AtMostOneCluster, %s, seed %s, step %s", naming, seed, step)
                        .hasSizeLessThan(2);
            }
            for (int beat = 0; beat < CALM_BEATS && !simulation.allSettled(); beat++) {
                simulation.calm();
            }
            assertThat(simulation.formed())
                    .as("FormsWhenAllMeet, %s, seed %s", naming, seed)
                    .hasSize(1);
            assertThat(simulation.allSettled())
                    .as("AllComeToBeMembers, %s, seed %s", naming, seed)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(Naming.class)
    void formsAClusterThoughDisksAreWipedDuringTheBallots(Naming naming) {
        for (long seed = 0; seed < SEEDS; seed++) {
            FormationSimulation simulation = new FormationSimulation(naming.seeds, seed);
            for (int step = 0; step < TROUBLED_STEPS; step++) {
                simulation.trouble();
            }

            simulation.wipe();
            simulation.wipe();
            for (int beat = 0; beat < CALM_BEATS && !simulation.allSettled(); beat++) {
                simulation.calm();
            }

            assertThat(simulation.allSettled())
                    .as("AllComeToBeMembers, %s, seed %s", naming, seed)
                    .isTrue();
        }
    }

    @Test
    void formsNothingInARingOfFiveWhileTwoPairsAreApart() {
        FormationSimulation simulation = new FormationSimulation(Naming.RING_OF_FIVE.seeds, 7);
        simulation.cut(Set.of(0, 1), Set.of(2, 3), Set.of(4));

        simulation.beats(CALM_BEATS);

        assertThat(simulation.formed()).isEmpty();
    }

    @Test
    void formsWithAMajorityOnceAllWereSeen() {
        FormationSimulation simulation = new FormationSimulation(Naming.RING_OF_FIVE.seeds, 7);
        simulation.meet();
        simulation.cut(Set.of(0, 2, 4), Set.of(1), Set.of(3));

        simulation.beats(CALM_BEATS);

        assertThat(simulation.formed())
                .singleElement()
                .satisfies(founding -> assertThat(founding.members()).hasSize(3));
    }

    @Test
    void formsOneClusterForEachNodeWithoutSeeds() {
        FormationSimulation simulation = new FormationSimulation(List.of(Set.of(), Set.of()), 7);

        simulation.beats(1);

        assertThat(simulation.formed())
                .hasSize(2)
                .allSatisfy(founding -> assertThat(founding.members()).hasSize(1));
    }

    @Test
    void neverFormsAloneWithSeedsThatNameOnlyItself() {
        FormationSimulation simulation = new FormationSimulation(List.of(Set.of(0)), 7);

        simulation.beats(CALM_BEATS);

        assertThat(simulation.formed()).isEmpty();
    }
}
