package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.Listing;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.row.BlockChange;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whatever the order in which words arrive, the latest stays; blocks end by the clock. */
class BlockTableTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant END = START.plusSeconds(7200);
    private static final String RANGE = "192.0.2.0/24";
    private static final InetAddress INSIDE = InetAddress.ofLiteral("192.0.2.7");

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final WallClock clock = now::get;
    private final BlockTable table = table("");

    @Test
    void dropsTheOldestAutomaticBlocksFirstWhenItIsFull() {
        table.take(block(1));
        for (int client = 0; client < BlockTable.MOST_AUTOMATIC + 10; client++) {
            String range = "10." + (client >> 16) + "." + (client >> 8 & 0xFF) + "." + (client & 0xFF) + "/32";
            table.take(new BlockChange(range, true, END, "35 protocol errors", client + 2));
        }

        assertThat(table.size()).isLessThanOrEqualTo(BlockTable.MOST_AUTOMATIC);
        assertThat(isBlocked(table)).as("an administrator's block").isTrue();
        assertThat(table.word(AddressRange.parse("10.0.0.0/32"))).isEmpty();
        assertThat(table.word(AddressRange.parse("10.1.0.9/32"))).isPresent();
    }

    @Test
    void keepsAnyNumberOfAnAdministratorsBlocks() {
        for (int client = 0; client < 100_000; client++) {
            String range = "10." + (client >> 16) + "." + (client >> 8 & 0xFF) + "." + (client & 0xFF) + "/32";
            table.take(new BlockChange(range, true, END, "on a list", client + 1));
        }

        assertThat(table.countInForce()).isEqualTo(100_000);
        assertThat(table.blocking(InetAddress.ofLiteral("10.0.0.0"), _ -> true)).isPresent();
    }

    @Test
    void listsTheBlocksWithATextInPages() {
        for (int client = 9; client > 0; client--) {
            table.take(new BlockChange("10.0.0." + client + "/32", client != 3, END, client % 2 == 1 ? "Spam" : "", 1));
        }
        Listing.Request spam = new Listing.Request("spam", "", 2);

        Listing<String> first = table.inForce(spam).map(BlockChange::range);
        Listing<String> last =
                table.inForce(spam.at(first.next().orElseThrow())).map(BlockChange::range);

        assertThat(first.rows()).containsExactly("10.0.0.1/32", "10.0.0.5/32");
        assertThat(last).isEqualTo(new Listing<>(List.of("10.0.0.7/32", "10.0.0.9/32"), Optional.empty()));
        assertThat(table.inForce(new Listing.Request("0.4/", "", 2)).rows()).hasSize(1);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void looksForATextThatIsMadeToTakeLong() {
        table.take(block(1));

        assertThat(table.inForce(new Listing.Request("Σ".repeat(400_000), "", 2))
                        .rows())
                .isEmpty();
    }

    @Test
    void aLateBlockNeverUndoesAnUnblock() {
        assertThat(table.take(block(1))).isTrue();
        assertThat(isBlocked(table)).isTrue();

        assertThat(table.take(lifted(2))).isTrue();
        assertThat(table.take(block(1))).isFalse();

        assertThat(isBlocked(table)).isFalse();
        assertThat(table.inForce(Listing.Request.FIRST).rows()).isEmpty();
    }

    @Test
    void endsInTheSameStateInEveryOrderOfArrivalAndWithRepeats() {
        List<BlockChange> words = new ArrayList<>();
        for (int version = 1; version <= 6; version++) {
            words.add(block(version));
            words.add(lifted(version));
            words.add(new BlockChange(RANGE, true, START.plusSeconds(7200), "longer", version));
        }
        words.addAll(List.copyOf(words));
        Random random = new Random(7);
        for (int round = 0; round < 200; round++) {
            Collections.shuffle(words, random);
            BlockTable other = table("");
            words.forEach(other::take);

            assertThat(other.inForce(Listing.Request.FIRST).rows())
                    .containsExactly(new BlockChange(RANGE, true, START.plusSeconds(7200), "longer", 6));
        }
    }

    @Test
    void aBlockEndsByItself() {
        table.take(block(1));

        now.set(START.plusSeconds(3599));
        assertThat(isBlocked(table)).isTrue();
        now.set(START.plusSeconds(3600));
        assertThat(isBlocked(table)).isFalse();
    }

    @Test
    void whoIsOnTheAllowListComesInWhateverIsBlocked() {
        BlockTable kind = table("192.0.2.7");
        kind.take(block(1));

        assertThat(isBlocked(kind)).isFalse();
        assertThat(kind.blocking(InetAddress.ofLiteral("192.0.2.8"), _ -> true)).isPresent();
    }

    @Test
    void findsTheAddressInRangesOfAnyLength() {
        table.take(new BlockChange("2001:db8:0:0:0:0:0:0/64", true, BlockChange.FOREVER, "", 1));
        table.take(new BlockChange("198.51.100.7/32", true, BlockChange.FOREVER, "", 2));

        assertThat(table.blocking(InetAddress.ofLiteral("2001:db8::77"), _ -> true))
                .isPresent();
        assertThat(table.blocking(InetAddress.ofLiteral("2001:db8:0:1::77"), _ -> true))
                .isEmpty();
        assertThat(table.blocking(InetAddress.ofLiteral("198.51.100.7"), _ -> true))
                .isPresent();
        assertThat(table.blocking(InetAddress.ofLiteral("198.51.100.8"), _ -> true))
                .isEmpty();
    }

    @Test
    void givesALaterVersionThanTheLastWordAlsoWhenItsClockWasAhead() {
        BlockChange early = new BlockChange(RANGE, true, END, "", BlockChange.versionAt(START.plusSeconds(3600)));
        table.take(early);

        BlockChange lifted = new BlockChange(RANGE, false, START, "", table.nextVersion(AddressRange.parse(RANGE)));

        assertThat(table.take(lifted)).isTrue();
        assertThat(isBlocked(table)).isFalse();
    }

    @Test
    void keepsTheTimeOfOtherRangesWhenOneClockWasAhead() {
        table.take(new BlockChange(RANGE, true, END, "", BlockChange.versionAt(START.plusSeconds(3600))));

        assertThat(table.nextVersion(AddressRange.parse("198.51.100.7"))).isEqualTo(BlockChange.versionAt(START));
    }

    @Test
    void forgetsWordsThatEndedAWeekAgoWhenThereAreMany() {
        for (int number = 0; number < 1023; number++) {
            table.take(
                    new BlockChange("10.0." + number / 256 + "." + number % 256 + "/32", true, START, "", number + 1));
        }
        now.set(START.plusSeconds(8 * 86_400));
        table.take(new BlockChange(RANGE, true, BlockChange.FOREVER, "", 5000));

        assertThat(table.size()).isEqualTo(1);
        assertThat(isBlocked(table)).isTrue();
    }

    @Test
    void forgetsAnOldBlockThatTheClusterNoLongerHas() {
        table.take(new BlockChange(RANGE, true, BlockChange.FOREVER, "spam", BlockChange.versionAt(START)));
        table.forgetOldBut(Set.of());
        now.set(START.plus(Duration.ofDays(8)));
        table.forgetOldBut(Set.of(RANGE));
        assertThat(isBlocked(table)).isTrue();

        table.forgetOldBut(Set.of());

        assertThat(isBlocked(table)).isFalse();
    }

    private boolean isBlocked(BlockTable asked) {
        return asked.blocking(INSIDE, _ -> true).isPresent();
    }

    private BlockTable table(String allowed) {
        return new BlockTable(clock, AddressRanges.parse(allowed.isEmpty() ? List.of() : List.of(allowed)));
    }

    private static BlockChange block(long version) {
        return new BlockChange(RANGE, true, START.plusSeconds(3600), "guessing", version);
    }

    private static BlockChange lifted(long version) {
        return new BlockChange(RANGE, false, START, "", version);
    }
}
