package dev.agora.core.store.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import dev.agora.core.store.Golden;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoreFormatException;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Log entries keep their bytes over versions, and damaged ones are refused in one way. */
class CommandCodecTest {
    @Test
    void writesTheBytesOfTheGoldenFile() throws IOException {
        Map<String, String> written = new TreeMap<>();
        SampleCommands.all()
                .forEach((name, command) -> written.put(name, HexFormat.of().formatHex(encode(command))));

        assertThat(written)
                .as("bytes in the log changed: old logs could not be read any more, or were applied otherwise")
                .isEqualTo(Golden.read("commands.golden"));
    }

    @Test
    void readsTheBytesOfTheGoldenFile() throws IOException {
        Golden.read("commands.golden").forEach((name, hex) -> {
            byte[] bytes = HexFormat.of().parseHex(hex);
            assertThat(CommandCodec.encode(CommandCodec.decode(bytes))).as(name).isEqualTo(bytes);
        });
    }

    @Test
    void hasASampleOfEveryCommand() {
        var sampled =
                SampleCommands.all().values().stream().map(Object::getClass).collect(Collectors.toSet());

        assertThat(sampled)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(kindsOf(Command.class).toArray(Class<?>[]::new))
                                .toList());
    }

    /** A command that is not named counts as old, so it would reach replicas that do not know it. */
    @Test
    void namesTheFormatOfEachCommandThatWasAddedToTheFirst() {
        assertThat(kindsOf(Command.class).distinct())
                .filteredOn(kind -> !LogFormats.CURRENT.since().containsKey(kind))
                .as("name a new command in LogFormats.CURRENT")
                .hasSize(21);
    }

    @Test
    void aConditionHidesNoFormatOfItsCommand() {
        Command late = new Command.SkipIds(1);
        LogFormats formats = new LogFormats(9, Map.of(Command.SkipIds.class, 9));

        assertThat(List.of(
                        new Command.IfInState(new AccountId(1), ChangeType.EMAIL, Position.NONE, late),
                        new Command.IfAccountInState("ann@example.org", "", late),
                        new Command.AsHolder("task", 1, late)))
                .map(formats::of)
                .containsOnly(9);
    }

    @Test
    void refusesWhatIsCutOffOrReadsLessAndNeverFailsOtherwise() {
        SampleCommands.all().forEach((name, command) -> {
            byte[] bytes = encode(command);
            for (int length = 0; length < bytes.length; length++) {
                byte[] cut = Arrays.copyOf(bytes, length);
                try {
                    assertThat(CommandCodec.encode(CommandCodec.decode(cut)))
                            .as(name)
                            .isNotEqualTo(bytes);
                } catch (StoreFormatException refused) {
                    assertThat(refused).as(name).hasMessageContaining("node");
                }
            }
        });
    }

    @Test
    void refusesAnUnknownCommandAndAnotherVersion() {
        byte[] noCommand = {RowCodec.VERSION, 0x0A, 0x00};
        byte[] later = {RowCodec.VERSION + 1};

        assertThatThrownBy(() -> CommandCodec.decode(noCommand))
                .isInstanceOf(StoreFormatException.class)
                .hasMessageContaining("update this node");
        assertThatThrownBy(() -> CommandCodec.decode(later)).isInstanceOf(StoreFormatException.class);
    }

    @Test
    void writesCommandTimeBehindTheOperations() {
        Entry entry = new Entry(Instant.ofEpochMilli(1_700_000_000_000L), List.of());

        byte[] bytes = CommandCodec.encode(entry);

        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("021080a0abfef962");
        assertThat(CommandCodec.decode(bytes)).isEqualTo(entry);
    }

    private static byte[] encode(Command command) {
        return CommandCodec.encode(new Entry(Instant.EPOCH, List.of(SampleCommands.operation(command))));
    }

    private static Stream<Class<?>> kindsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(CommandCodecTest::kindsOf)
                : Stream.of(type);
    }
}
