package dev.agora.core.raft;

import dev.agora.core.raft.directory.CheckedFile;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.raft.recovery.Resolution;
import dev.agora.core.raft.recovery.Resolver;
import dev.agora.core.raft.recovery.Resolver.Heard;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wireformat.raft.FallbackRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replica that this node has set aside for a new epoch, until it has copied that epoch. A single node has its data meanwhile. If that one is lost, the
 * cluster goes on from a fallback (ADR 113). Kept in {@code data.path/fallback}. Confined to the raft lane.
 */
final class Fallback {
    private static final Logger log = LoggerFactory.getLogger(Fallback.class);

    private final DataDirectory directory;
    private final Replica replica;
    private final Path file;
    private long chosenEpoch;
    private volatile Optional<FallbackRecord> kept = Optional.empty(); // Read by threads that answer other nodes.

    Fallback(DataDirectory directory, Replica replica) {
        this.directory = directory;
        this.replica = replica;
        this.file = directory.path().resolve("fallback");
        try {
            if (DurableFiles.exists(file)) {
                kept = Optional.of(FallbackRecord.parseFrom(CheckedFile.read(file, "remove it")));
            }
        } catch (IOException unreadable) {
            log.warn("what was set aside can be imported, but not taken back: {}", Causes.words(unreadable));
        }
        if (isInPlace()) {
            replica.doubts("it was set aside for a new epoch, and taken back");
            chosenEpoch = kept.orElseThrow().getChosenEpoch();
            note(kept.orElseThrow().toBuilder().clearChosenEpoch()); // By a later start the choice may be stale.
        }
    }

    /** Notes that the undamaged replica is about to go into {@code folder}. It becomes the fallback if it gives way to a higher epoch. */
    void keep(String folder, List<Heard> others) {
        Standing own = replica.standing();
        newestLed(others)
                .filter(successor ->
                        successor.epoch() > own.epoch() && !own.voters().isEmpty())
                .ifPresent(successor -> note(FallbackRecord.newBuilder()
                        .setStanding(StandingRecords.write(own).toBuilder().setStage(Standing.Stage.DOUBT.ordinal()))
                        .setFolder(folder)
                        .setSuccessor(StandingRecords.write(successor))));
    }

    /** Notes later epochs and voters of the cluster, and forgets the fallback once the node has newer data. To be called with each heartbeat. */
    void update(List<Heard> others) {
        if (kept.isEmpty() || isInPlace()) {
            return;
        }
        if (replica.standing().holdsNothing()) {
            Standing known = successor().orElseThrow();
            newestLed(others)
                    .filter(now -> now.epoch() > known.epoch()
                            || (now.epoch() == known.epoch() && !known.voters().containsAll(now.voters())))
                    .ifPresent(now -> note(kept.orElseThrow().toBuilder().setSuccessor(StandingRecords.write(now))));
            return;
        }
        kept = Optional.empty();
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            log.warn("{} cannot be removed, the next start tries again: {}", file, failure.toString());
        }
    }

    private Stream<Standing> ours(List<Heard> others) {
        return others.stream()
                .map(Heard::standing)
                .filter(other -> other.cluster().equals(directory.identity().cluster()));
    }

    private Optional<Standing> newestLed(List<Heard> others) {
        return ours(others)
                .filter(other -> other.stage().isLed())
                .max(Comparator.comparingLong(Standing::epoch).thenComparing(Standing::last));
    }

    /** What the fallback holds, while it is aside and the node holds nothing else. */
    Optional<Standing> standing() {
        Path aside = directory.path().resolve(SetAside.ASIDE);
        return kept.filter(_ -> replica.standing().holdsNothing())
                .filter(record ->
                        Files.isDirectory(aside.resolve(record.getFolder()).resolve(DataDirectory.STORE)))
                .map(record -> record.getStanding().toBuilder()
                        .setMayVote(replica.standing().mayVote())
                        .build())
                .map(StandingRecords::read)
                .filter(standing ->
                        standing.cluster().equals(directory.identity().cluster()));
    }

    /** Whether it waits or begins an epoch; empty without a {@link #standing}, and while there is a leader to copy from. */
    Optional<Resolution> resolution(List<Heard> others) {
        return standing()
                .filter(_ -> newestLed(others).isEmpty())
                .map(aside -> Resolver.decide(aside, aside.last().index(), List.of(), others))
                .filter(usual -> usual instanceof Resolution.BeginEpoch || usual instanceof Resolution.Wait);
    }

    /** Lets the next start take it back, for the epoch that an operator has {@code chosen} or to be compared with the others again. */
    void orderBack(OptionalLong chosen, String reason, WallClock clock) throws IOException {
        FallbackRecord record =
                kept.orElseThrow().toBuilder().setChosenEpoch(chosen.orElse(0)).build();
        CheckedFile.write(file, record.toByteArray());
        SetAside.order(
                directory.path(), directory.identity().cluster().orElseThrow(), reason, clock, record.getFolder());
    }

    /** Whether an operator had the replica taken back for this start, and it has not begun its epoch yet. */
    boolean isChosen() {
        return chosenEpoch != 0 && isInPlace();
    }

    /** That choice, unless the cluster has gone on without this replica since. */
    Resolution chosenOr(Resolution usual, List<Heard> others) {
        if (usual instanceof Resolution.SetAside
                || ours(others).anyMatch(other -> other.hasReachedGenerationOf(chosenEpoch))) {
            chosenEpoch = 0;
        }
        return isChosen() ? new Resolution.BeginEpoch(chosenEpoch, "an operator chose it") : usual;
    }

    /** What a member said of the epoch for which the replica was set aside. Safe for all threads. */
    Optional<Standing> successor() {
        return kept.map(record -> StandingRecords.read(record.getSuccessor()));
    }

    private boolean isInPlace() {
        Identity identity = directory.identity();
        return kept.map(record -> StandingRecords.read(record.getStanding()))
                .filter(former -> former.founder().equals(identity.founder()) && former.epoch() == identity.epoch())
                .isPresent();
    }

    private void note(FallbackRecord.Builder record) {
        kept = Optional.of(record.build());
        try {
            CheckedFile.write(file, record.build().toByteArray());
        } catch (IOException failure) {
            log.warn("{} cannot be written: {}", file, failure.toString());
        }
    }
}
