package dev.agora.core.raft.directory;

import dev.agora.core.disk.DiskGauge;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.disk.Reserve;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Whether the disk has the space that opening a replica takes. */
public final class OpeningRoom {
    private OpeningRoom() {}

    /** What lacks, as a part of a sentence; empty when there is enough, or when nobody can tell. */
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
}
