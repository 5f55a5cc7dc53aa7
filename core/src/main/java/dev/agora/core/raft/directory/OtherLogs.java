package dev.agora.core.raft.directory;

import dev.agora.core.model.ClusterId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.PosixProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds logs in a data directory beside the one that its identity names. They are there when a copy of another epoch or cluster was written
 * over the directory (ADR 137). Stateless; blocks.
 */
public final class OtherLogs {
    /** Marks a folder in {@code aside} that has a log without its store. */
    public static final String LOG_ONLY = "log-only";

    private static final Logger log = LoggerFactory.getLogger(OtherLogs.class);
    private static final String GROUP_NAMES = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    private OtherLogs() {}

    /** The directories of the other Raft groups beside {@code group}, sorted. */
    public static List<Path> beside(Path group) throws IOException {
        Path groups = Objects.requireNonNull(group.getParent());
        List<Path> all = DurableFiles.exists(groups) ? DurableFiles.entries(groups) : List.of();
        return all.stream()
                .filter(other ->
                        !other.equals(group) && other.getFileName().toString().matches(GROUP_NAMES))
                .toList();
    }

    /**
     * Moves each log that a copy has covered into {@code aside}, from where the node imports it. The store then has files of both, so it is
     * built again, if the copy has brought a log for that. A start that is killed meanwhile is finished by the next one.
     */
    static void setAside(Path data, Identity identity) throws IOException {
        if (identity.replica().isEmpty()) {
            return;
        }
        ClusterEpoch own = identity.replica().get();
        Path ownGroup = DataDirectory.group(data, own);
        Path store = data.resolve(DataDirectory.STORE);
        for (Path group : beside(ownGroup)) {
            if (!hasEntries(group)) {
                continue; // Of an epoch that did not begin.
            }
            ClusterEpoch other = epochOf(group, own.cluster());
            Instant lastUse =
                    Files.getLastModifiedTime(group.resolve("current")).toInstant();
            boolean isEarlier = other.cluster().equals(own.cluster()) && other.epoch() < own.epoch();
            if (isEarlier && DurableFiles.exists(ownGroup) && !hasEntries(ownGroup)) {
                log.warn(
                        "the beginning of an epoch was interrupted; the former log is kept in {}",
                        toDamaged(data, group, lastUse));
                continue;
            }
            if (DurableFiles.exists(store) && hasEntries(ownGroup)) {
                var _ = toDamaged(data, store, lastUse);
            }
            Path name = data.relativize(group);
            Instant free = firstFree(lastUse, stamp -> aside(data, stamp).resolve(name));
            move(data, group, identity.alone(other), aside(data, free));
        }
    }

    private static Path toDamaged(Path data, Path part, Instant lastUse) throws IOException {
        Instant free =
                firstFree(lastUse, stamp -> SetAside.damagedFolder(data, stamp).resolve(part.getFileName()));
        return SetAside.damaged(data, part, free);
    }

    /** Folders are named by a time that a copy preserves, and the same copy may come a second time. */
    private static Instant firstFree(Instant from, Function<Instant, Path> target) throws IOException {
        Instant stamp = from;
        while (DurableFiles.exists(target.apply(stamp))) {
            stamp = stamp.plusMillis(1);
        }
        return stamp;
    }

    private static Path aside(Path data, Instant stamp) {
        return data.resolve(SetAside.ASIDE).resolve(SetAside.folder(stamp));
    }

    /** A group's name mixes cluster and epoch. An import needs them apart only for the node's own cluster. */
    private static ClusterEpoch epochOf(Path group, ClusterId own) {
        UUID name = UUID.fromString(group.getFileName().toString());
        return name.getMostSignificantBits() == own.high()
                ? new ClusterEpoch(own, name.getLeastSignificantBits() ^ own.low())
                : new ClusterEpoch(new ClusterId(name.getMostSignificantBits(), name.getLeastSignificantBits()), 0);
    }

    private static boolean hasEntries(Path group) throws IOException {
        Path segments = group.resolve("current");
        return DurableFiles.exists(segments)
                && !DurableFiles.entries(segments, "log_*").isEmpty();
    }

    private static void move(Path data, Path group, Identity its, Path folder) throws IOException {
        Path logs = Files.createDirectories(folder.resolve(DataDirectory.RAFT));
        DataDirectory.write(folder, its);
        Files.write(folder.resolve(LOG_ONLY), new byte[0]);
        SetAside.link(data.resolve(SetAside.BLOBS), folder.resolve(SetAside.BLOBS));
        PosixProcess.syncFileSystem(data); // Once the log has moved, no start does this again.
        Files.move(group, logs.resolve(group.getFileName()));
        DurableFiles.sync(logs);
        DurableFiles.syncParent(group);
        log.warn(
                "a copy was written over {}, which held another log. That log is set aside in {}, and its mail will be imported."
                        + " Restore only into an empty directory",
                data,
                folder);
    }
}
