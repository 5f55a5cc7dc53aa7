package dev.agora.core.raft.directory;

import dev.agora.core.disk.DiskGauge;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.disk.Reserve;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether a disk lets a replica open. Blocks; safe for all threads. */
public final class DiskProbe {
    private DiskProbe() {}

    /** The {@link #lack} of space, else the {@link #error}; empty when the disk works. */
    public static Optional<String> trouble(Path directory) {
        return lack(directory).or(() -> error(directory));
    }

    /** What space lacks, as a part of a sentence; empty when there is enough, or when nobody can tell. */
    public static Optional<String> lack(Path directory) {
        try {
            long free = DiskGauge.of(directory).read().freeBytes();
            return free >= Reserve.LEAST_BYTES
                    ? Optional.empty()
                    : Optional.of("the disk of " + directory + " has " + DiskSpace.words(free)
                            + " free; make room, it needs " + DiskSpace.words(Reserve.LEAST_BYTES));
        } catch (IOException unknown) {
            return Optional.empty(); // Opening finds out, and says why it fails.
        }
    }

    /**
     * Writes, syncs and reads a file where the log and the store lie. Returns the error and its remedy; empty when all of that works.
     * A missing folder is an error too: on a disk that is no longer mounted, a start would begin an empty cluster.
     */
    public static Optional<String> error(Path directory) {
        return Stream.of(DataDirectory.RAFT, DataDirectory.STORE)
                .map(directory::resolve)
                .flatMap(folder -> errorIn(folder).stream())
                .findFirst();
    }

    private static Optional<String> errorIn(Path folder) {
        try {
            DurableFiles.probe(folder);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of("files in " + folder + " cannot be used (" + Causes.words(failed)
                    + "); look at the device, its permissions and the limit of open files");
        }
    }
}
