package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.store.MemoryState;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That the applying thread reads through its cache what is stored, and how much the cache keeps. */
class RecentRowsTest {
    private static final int KEYS = 8;

    @Test
    void readsWhatIsStoredAfterEachKindOfWrite(@TempDir Path folder) {
        Random dice = new Random(1);
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            for (int round = 0; round < 2_000; round++) {
                Table table = Table.values()[dice.nextInt(Table.values().length)];
                byte[] key = Keys.number(dice.nextInt(KEYS));
                byte[] value = Arrays.copyOf(Keys.number(round), dice.nextInt(4) == 0 ? 10_000 : Long.BYTES);
                assertThatCacheAgrees(database, table, key);

                switch (dice.nextInt(8)) {
                    case 0 -> database.put(table, key, value);
                    case 1 ->
                        database.write(
                                List.of(writing(table, key, Optional.of(value))).iterator());
                    case 2, 3 -> database.write(writing(table, key, Optional.empty()));
                    default -> database.write(writing(table, key, Optional.of(value)));
                }

                assertThatCacheAgrees(database, table, key);
            }
        } finally {
            database.close();
        }
    }

    @Test
    void remembersThatARowIsAbsent() {
        MemoryState stored = new MemoryState();
        StateReader cached = new RecentRows(10_000).over(stored);
        assertThat(cached.get(Table.META, Keys.EPOCH)).isNull();

        stored.write(writing(Table.META, Keys.EPOCH, Optional.of(Keys.number(7))));

        assertThat(cached.get(Table.META, Keys.EPOCH)).isNull();
    }

    @Test
    void keepsNoMoreThanItsOctets() {
        RecentRows recent = new RecentRows(10_000);
        StateReader cached = recent.over(new MemoryState());

        for (int account = 0; account < 100; account++) {
            recent.written(writing(Table.ACCOUNTS, Keys.number(account), Optional.of(new byte[3_000])));
        }

        assertThat(IntStream.range(0, 100))
                .filteredOn(account -> cached.get(Table.ACCOUNTS, Keys.number(account)) != null)
                .hasSize(3);
    }

    private static void assertThatCacheAgrees(RocksDatabase database, Table table, byte[] key) {
        assertThat(database.tryRead(
                        state -> Arrays.toString(database.cached(state).get(table, key))))
                .isEqualTo(database.tryRead(state -> Arrays.toString(state.get(table, key))));
    }

    private static WriteSet writing(Table table, byte[] key, Optional<byte[]> value) {
        WriteSet writes = new WriteSet(new MemoryState());
        writes.writes(table).put(key, value);
        return writes;
    }
}
