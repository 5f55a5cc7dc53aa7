package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.runtime.OpenFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store of any size stays within the files that are kept free of clients for it. */
final class OpenTablesIT {
    private static final int MORE = 100;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void keepsNoMoreFilesOfMessagesOpenThanItMay() throws IOException {
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            byte[] message = RandomSource.seeded(1).bytes(5_000);
            int files = OpenFiles.mostForStore() + MORE;
            for (long number = 0; number < files; number++) {
                byte[] key = Keys.number(number);
                database.put(Table.BLOBS, key, message);
                database.flush();
                assertThat(database.tryRead(state -> Objects.requireNonNull(state.get(Table.BLOBS, key))))
                        .contains(message);
            }

            assertThat(openFilesOfMessages()).isPositive().isLessThanOrEqualTo(OpenFiles.mostForStore());
        } finally {
            database.close();
        }
    }

    private long openFilesOfMessages() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.map(OpenTablesIT::target)
                    .filter(file -> file.startsWith(folder.toString()) && file.endsWith(".blob"))
                    .count();
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException closed) {
            return "";
        }
    }
}
