package dev.agora.core.raft.directory;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.agora.core.model.ClusterId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wireformat.raft.SetAsideRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets a data directory's replica aside, into {@code data.path/aside/DATE}, so that the node can join with an empty one. An order is written
 * first and carried out by the next start before anything is opened; a start that is killed meanwhile is finished by the one after it. Large
 * blobs stay where they are and are linked into the folder, because they are needed again.
 */
public final class SetAside {
    /** Below {@code data.path}: what was set aside, kept until an operator removes it. */
    public static final String ASIDE = "aside";

    private static final Logger log = LoggerFactory.getLogger(SetAside.class);
    private static final String ORDER = "set-aside";

    private static final String BLOBS = "blobs";
    private static final List<String> MOVED =
            List.of(DataDirectory.STORE, DataDirectory.RAFT, DataDirectory.SEARCH, LogMark.FILE);
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

    private SetAside() {}

    /** Lets the next start set the replica aside and join {@code cluster} empty. On disk when this returns. */
    public static void order(Path data, ClusterId cluster, String reason, WallClock clock) throws IOException {
        SetAsideRecord record = SetAsideRecord.newBuilder()
                .setCluster(Records.write(cluster))
                .setReason(reason)
                .setFolder(STAMP.format(Instant.ofEpochMilli(clock.millis())))
                .build();
        CheckedFile.write(data.resolve(ORDER), record.toByteArray());
    }

    /** Moves a damaged part of a data directory into a new folder there, and returns that folder. */
    public static Path damaged(Path data, Path part, Instant now) throws IOException {
        Path folder = Files.createDirectories(data.resolve("damaged-" + STAMP.format(now)));
        Files.move(part, folder.resolve(part.getFileName()));
        DurableFiles.sync(folder);
        DurableFiles.sync(data);
        return folder;
    }

    /** An order that was given. */
    record Order(Path data, ClusterId cluster, String reason, Path folder) {
        /** Moves the replica; what was moved already stays. */
        void carryOut() throws IOException {
            Files.createDirectories(folder);
            if (!DurableFiles.exists(folder.resolve(DataDirectory.IDENTITY))) {
                DurableFiles.replace(
                        folder.resolve(DataDirectory.IDENTITY),
                        Files.readAllBytes(data.resolve(DataDirectory.IDENTITY)));
            }
            for (String name : MOVED) {
                Path from = data.resolve(name);
                if (DurableFiles.exists(from) && !DurableFiles.exists(folder.resolve(name))) {
                    Files.move(from, folder.resolve(name));
                }
            }
            link(data.resolve(BLOBS), folder.resolve(BLOBS));
            DurableFiles.sync(folder);
            DurableFiles.sync(data);
            log.warn(
                    "the replica in {} is set aside in {}, and the node joins cluster {} empty: {}",
                    data,
                    folder,
                    cluster,
                    reason);
        }

        /** Forgets the order; to be called when the directory has its new identity. */
        void done() throws IOException {
            Files.deleteIfExists(data.resolve(ORDER));
            DurableFiles.sync(data);
        }
    }

    /** The order that was given to the directory, if any. @throws IOException when it cannot be read */
    static Optional<Order> ordered(Path data) throws IOException {
        Path file = data.resolve(ORDER);
        if (!DurableFiles.exists(file)) {
            return Optional.empty();
        }
        try {
            SetAsideRecord record = SetAsideRecord.parseFrom(CheckedFile.read(file, "remove it and start again"));
            return Optional.of(new Order(
                    data,
                    Records.cluster(record.getCluster()),
                    record.getReason(),
                    data.resolve(ASIDE).resolve(record.getFolder())));
        } catch (InvalidProtocolBufferException unreadable) {
            throw CheckedFile.corrupt(file, "it cannot be read", "remove it and start again", unreadable);
        }
    }

    private static void link(Path from, Path to) throws IOException {
        if (!DurableFiles.exists(from)) {
            return;
        }
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            files.filter(entry -> !Files.isDirectory(entry)).forEach(file -> {
                Path target = to.resolve(from.relativize(file).toString());
                try {
                    if (!Files.exists(target)) {
                        Files.createDirectories(target.getParent() == null ? to : target.getParent());
                        DurableFiles.linkOrCopy(file, target);
                    }
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            });
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }
}
