package dev.agora.core.store.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rows are read without sorting, so each set must have the order and the spelling that a tree gives it. */
class FlagsTest {
    private static final String LETTERS = "aAbB_$z";

    private final Random random = new Random(7);

    @Test
    void spellsSystemFlagsCanonicallyAndDropsRecent() {
        assertThat(Flags.of(List.of("Junk", "\\SEEN", "\\recent", "$Label", "JUNK", "\\seen")))
                .containsExactly("$Label", "\\Seen", "Junk");
    }

    @Test
    void comparesSetsAsTreesDo() {
        for (int trial = 0; trial < 2000; trial++) {
            FlagSet one = (FlagSet) Flags.of(keywords().stream().limit(2).toList());
            FlagSet other = (FlagSet) Flags.of(
                    trial % 2 == 0
                            ? keywords().stream().limit(2).toList()
                            : one.stream().map(flag -> flag.replace('a', 'A')).toList());

            assertThat(one.equals(other)).isEqualTo(new TreeSet<>(one).equals(new TreeSet<>(other)));
            assertThat(Integer.signum(one.compareTo(other))).isEqualTo(-Integer.signum(other.compareTo(one)));
        }
    }

    @Test
    void behavesLikeATreeThatIgnoresCase() {
        for (int trial = 0; trial < 2000; trial++) {
            List<String> given = keywords();
            SortedSet<String> tree = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            tree.addAll(given);
            String one = keyword();

            SortedSet<String> flags = Flags.ofRow(List.copyOf(Flags.of(given)));

            assertThat(List.copyOf(flags)).isEqualTo(List.copyOf(tree));
            assertThat(flags.contains(one)).isEqualTo(tree.contains(one));
            assertThat(List.copyOf(flags.tailSet(one))).isEqualTo(List.copyOf(tree.tailSet(one)));
            tree.add(one);
            assertThat(List.copyOf(Flags.with(flags, one))).isEqualTo(List.copyOf(tree));
            tree.remove(one);
            assertThat(List.copyOf(Flags.without(flags, one))).isEqualTo(List.copyOf(tree));
        }
    }

    @Test
    void equalsTheSameFlagsInAnotherCase() {
        SortedSet<String> flags = Flags.of(List.of("junk", "$Label"));

        assertThat(flags.equals(Flags.of(List.of("$label", "JUNK")))).isTrue();
        assertThat(flags.equals(Flags.of(List.of("$Label", "junk2")))).isFalse();
    }

    private List<String> keywords() {
        return Stream.generate(this::keyword).limit(random.nextInt(12)).toList();
    }

    private String keyword() {
        StringBuilder keyword = new StringBuilder();
        random.ints(1 + random.nextInt(2), 0, LETTERS.length()).forEach(at -> keyword.append(LETTERS.charAt(at)));
        return keyword.toString();
    }
}
