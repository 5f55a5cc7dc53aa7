package dev.agora.core.store.blob;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Finds out whether a folder of large messages cannot be written at all. {@link Blobs} names the folders after a failed write, and each is tried
 * until it takes a file. Safe for all threads; the files are written on the executor.
 */
final class WriteProbe {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final String FILE = "probe";

    private final Path temporary;
    private final Lane timers;
    private final Executor threads;

    /** The folders that are being tried, each with its last failure. */
    private final Map<Path, Optional<String>> suspects = new ConcurrentHashMap<>();

    /** @param temporary the one folder that is made again when it is gone, for it holds nothing that lasts */
    WriteProbe(Path temporary, Lane timers, Executor threads) {
        this.temporary = temporary;
        this.timers = timers;
        this.threads = threads;
    }

    /** Tries the folders that a message passes on its way into {@code last}. */
    void suspect(Path last) {
        for (Path folder : List.of(temporary, last)) {
            if (suspects.putIfAbsent(folder, Optional.empty()) == null) {
                threads.execute(() -> probe(folder));
            }
        }
    }

    /** What is wrong, with the remedy; empty while no folder has failed its last try. */
    Optional<String> trouble() {
        return suspects.values().stream()
                .flatMap(Optional::stream)
                .findAny()
                .map(failure -> "large messages are deferred here, because their files cannot be written: " + failure
                        + ". Look at this node's disk, free inodes and permissions");
    }

    private void probe(Path folder) {
        try {
            Files.createDirectories(temporary);
            Path file = Files.exists(folder) ? folder.resolve(FILE) : folder.resolveSibling(FILE);
            try {
                Files.write(file, new byte[1]);
            } finally {
                Files.deleteIfExists(file);
            }
            suspects.remove(folder);
        } catch (IOException failed) {
            suspects.put(folder, Optional.of(Causes.words(failed)));
            var _ = timers.after(PAUSE, () -> threads.execute(() -> probe(folder)));
        }
    }
}
