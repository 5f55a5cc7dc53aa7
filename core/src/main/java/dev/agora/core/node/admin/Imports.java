package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.mail.Bodies;
import dev.agora.core.mail.importing.AccountRestore;
import dev.agora.core.mail.importing.DirectoryImport;
import dev.agora.core.mail.importing.MessageImport;
import dev.agora.core.mail.importing.Progress;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.Reason;
import dev.agora.core.raft.directory.DataLoss;
import dev.agora.core.raft.directory.SetAside;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.SettingsState;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports mail from this node's earlier replicas once the node has joined the cluster, and from directories that an
 * operator names. One at a time; an import that fails is run again.
 */
final class Imports implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Imports.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final String MERGE = "merge ";
    private static final String BY_ITSELF = "it imports that by itself";
    private static final String NOT_ON_FRONT_END =
            "a front end imports nothing, so start it as a replica until that is done. Move a folder out of aside/ if the replica's log calls it damaged";

    private final Path data;
    private final RocksStore store;
    private final OperationWriter writer;
    private final ReplicatedLog replicated;
    private final MessageImport.Target target;
    private final Runnable resyncOthers;
    private final Lane lane = new Lane("imports");
    /** Directories that cannot be read; each start tries them once. Confined to the lane. */
    private final Set<Path> damaged = new HashSet<>();

    private String told = "";

    /** @param resyncOthers has the other nodes read the store again: no event tells a front end of an imported block */
    Imports(
            Path data,
            RocksStore store,
            OperationWriter writer,
            ReplicatedLog replicated,
            Bodies bodies,
            Supplier<Optional<String>> noSpace,
            Runnable resyncOthers) {
        this.resyncOthers = resyncOthers;
        this.data = data;
        this.store = store;
        this.writer = writer;
        this.replicated = replicated;
        this.target = new MessageImport.Target(store, writer, bodies, noSpace);
    }

    /** Begins to look for replicas that were set aside, and tells {@code loss} whether one waits. */
    void start(DataLoss loss) {
        watch(loss, writer::catchUp, BY_ITSELF);
    }

    /** The same without importing, for that needs the node's own replica. */
    void startOnFrontEnd(DataLoss loss) {
        watch(loss, () -> false, NOT_ON_FRONT_END);
    }

    private void watch(DataLoss loss, BooleanSupplier mayImport, String otherwise) {
        loss.importWaits(look(() -> false, otherwise));
        var _ = lane.every(PERIOD, () -> loss.importWaits(look(mayImport, otherwise)));
    }

    /** Imports what was set aside, the oldest first, if {@code mayImport}; returns why something is left for the next look. */
    private Optional<String> look(BooleanSupplier mayImport, String otherwise) {
        try {
            List<IOException> failures = new ArrayList<>();
            List<UnusedReplica> waiting = waiting(failures::add);
            if (!waiting.isEmpty() && !mayImport.getAsBoolean()) {
                return Optional.of(otherwise);
            }
            for (UnusedReplica replica : waiting) {
                try {
                    importOrPassOver(replica);
                } catch (IOException failed) {
                    failures.add(failed);
                }
            }
            if (!failures.isEmpty()) {
                return failure(failures.getFirst());
            }
            told = "";
            return Optional.empty();
        } catch (IOException | UnavailableException failed) {
            return failure(failed);
        }
    }

    /** A folder that cannot be read holds up no other one. */
    private List<UnusedReplica> waiting(Consumer<IOException> onUnreadable) throws IOException {
        List<UnusedReplica> waiting = new ArrayList<>();
        for (Path folder : SetAside.folders(data)) {
            try {
                if (!damaged.contains(folder) && UnusedReplica.awaitsImport(folder)) {
                    waiting.add(UnusedReplica.of(folder));
                }
            } catch (IOException unreadable) {
                onUnreadable.accept(unreadable);
            }
        }
        return waiting;
    }

    private Optional<String> failure(Exception failed) {
        String reason = Causes.words(failed) + "; it is tried again. Keep the folders in "
                + data.resolve(SetAside.ASIDE) + ": they may hold the only copy of some mail";
        if (!reason.equals(told)) {
            told = reason;
            log.warn("what was set aside is not imported yet, so unknown addresses are deferred: {}", reason);
        }
        return Optional.of(reason);
    }

    private void importOrPassOver(UnusedReplica replica) throws IOException {
        try {
            DirectoryImport work = new DirectoryImport(target, Progress.NONE);
            String summary = run(work, replica);
            replica.imported(summary, work.leftOut() == 0);
            if (work.leftOut() == 0) {
                log.info("{} is imported: {}; remove it when you need it no more", replica.folder(), summary);
            } else {
                log.warn("{} is imported only in part: {}; keep it for 'agora import'", replica.folder(), summary);
            }
        } catch (StoreException failed) {
            if (!failed.isDamaged()) {
                throw failed;
            }
            damaged.add(replica.folder());
            log.warn(
                    "{} is not imported; if it was set aside for this damage, the cluster has all its mail and you may remove it: {}",
                    replica.folder(),
                    Causes.words(failed));
        }
    }

    private synchronized String run(DirectoryImport work, UnusedReplica replica) throws IOException {
        Optional<History> own = catchUpWith(replica) ? Optional.of(store.history()) : Optional.empty();
        return run(work, replica, own);
    }

    /** Catches up, and returns whether a replica is of this cluster. */
    private boolean catchUpWith(UnusedReplica replica) throws IOException {
        if (!writer.catchUp()) { // By an old history, mail that was deleted since would count as new.
            throw new IOException(
                    "this node has not caught up with the cluster: try again when 'agora cluster explain' finds nothing wrong");
        }
        return replicated.status().cluster().filter(replica.cluster()::equals).isPresent();
    }

    private String run(DirectoryImport work, UnusedReplica replica, Optional<History> own) throws IOException {
        String summary = work.run(replica, own);
        resyncOthers.run();
        return summary;
    }

    /** {@link MessageImport.Target#requireSpace}. */
    void requireSpace() throws IOException {
        target.requireSpace();
    }

    /** Whether a backup of {@code cluster} gives this one everything: a restore of that backup has begun, or none has and it has no accounts. */
    boolean mayRestore(ClusterId cluster) {
        return beingRestored().map(cluster.toString()::equals).orElseGet(() -> !store.read(MailReads::hasAccounts));
    }

    /** The id of the cluster whose backup is being restored, by any node; also when that was interrupted. */
    Optional<String> beingRestored() {
        return beingRestored(store);
    }

    /** The same by any store of the cluster, such as a front end's. */
    static Optional<String> beingRestored(Store store) {
        return unfinished(store).stream().filter(job -> !job.startsWith(MERGE)).findFirst();
    }

    /** Whether the cluster has no accounts, or a restore into an empty one has not ended. */
    boolean lacksItsData() {
        return !store.read(MailReads::hasAccounts) || beingRestored().isPresent();
    }

    /** The restore and the merges that have begun on any node, and not ended. */
    private static List<String> unfinished(Store store) {
        return store.read(reads -> reads.setting(MailReads.RESTORING))
                .map(noted -> List.of(new String(noted, StandardCharsets.US_ASCII).split(",", -1)))
                .orElse(List.of());
    }

    /** Gives an empty cluster all that a backup in {@code folder} holds; returns what it came to. */
    synchronized String restore(Path folder, ClusterId cluster, Progress progress) throws IOException {
        UnusedReplica replica = new UnusedReplica(folder, cluster, Optional.empty());
        expectRestore(cluster);
        return run(asked(progress).ofBackup().whole(), replica, Optional.empty());
    }

    /** An import that an operator asks for, perhaps to bring back an account that an earlier one had made. */
    private DirectoryImport asked(Progress progress) {
        return new DirectoryImport(target, progress).again();
    }

    /** Ends the restore of that cluster's backup. Until then it can be run again, and mail for unknown addresses is deferred. */
    void restored(ClusterId cluster) throws IOException {
        resyncOthers.run(); // The certificates came after the import, and no event tells front ends of them.
        end(cluster.toString());
    }

    /** {@code restore --abandon}: ends an interrupted restore with what it has brought. */
    JsonNode abandon(JsonNode arguments) throws AdminException {
        if (!writer.catchUp()) {
            throw new AdminException("this node cannot reach the others; 'agora cluster status' says why");
        }
        boolean wasUnfinished = store.read(MailReads::isRestoring);
        try {
            if (wasUnfinished) {
                resyncOthers.run(); // It may have brought blocks and certificates, of which no event tells front ends.
                note(_ -> Stream.empty());
            }
        } catch (IOException refused) {
            throw new AdminException(String.valueOf(refused.getMessage()), refused);
        }
        return JsonNodeFactory.instance.objectNode().put("abandoned", wasUnfinished);
    }

    /** Makes the next list of {@link #unfinished} jobs, or refuses to. */
    private interface Change {
        Stream<String> apply(Stream<String> jobs) throws IOException;
    }

    /**
     * Remembers in the cluster whose backups it is being given, so that an interrupted restore goes on. Compares and
     * swaps, for a restore on another node may begin or end at the same moment.
     */
    private void note(Change change) throws IOException {
        do {
            String state = store.read(reads -> SettingsState.of(reads.settings(MailReads.RESTORING)));
            String jobs = change.apply(unfinished(store).stream()).distinct().collect(Collectors.joining(","));
            var note = new Command.PutSetting(MailReads.RESTORING, jobs.getBytes(StandardCharsets.US_ASCII));
            CommitOutcome<Applied> outcome =
                    writer.write(new Command.SwapSettings(MailReads.RESTORING, state, List.of(note)));
            if (!(outcome instanceof CommitOutcome.Committed<Applied>(Applied applied))) {
                break;
            }
            if (applied.result() instanceof OperationResult.Done) {
                return;
            }
            if (!(applied.result() instanceof OperationResult.Refused refused
                    && refused.reason() == Reason.OTHER_STATE)) {
                break;
            }
        } while (writer.catchUp());
        throw new IOException("the cluster takes no changes now: run the command again");
    }

    private void end(String job) throws IOException {
        note(jobs -> jobs.filter(other -> !other.equals(job)));
    }

    /** Defers mail for unknown addresses until this {@link #merge}, and all others, have ended. */
    void expectMerge(ClusterId cluster) throws IOException {
        note(jobs -> Stream.concat(jobs, Stream.of(MERGE + cluster)));
    }

    /**
     * The same for a restore: an account that is added while the files arrive must not make all other addresses bounce.
     *
     * @throws IOException when that of another cluster's backup has begun, also on another node at this moment
     */
    void expectRestore(ClusterId cluster) throws IOException {
        String own = cluster.toString();
        note(jobs -> {
            String first = beingRestored().orElse(own);
            if (!first.equals(own)) {
                throw new IOException("the restore of a backup of cluster " + first
                        + " has begun meanwhile. Let that end, or give it up by 'agora restore --abandon'");
            }
            return Stream.concat(jobs.filter(job -> !job.equals(MERGE + own)), Stream.of(own));
        });
    }

    /** Imports what a backup in {@code folder} holds and this cluster lacks. */
    String merge(Path folder, ClusterId cluster, Progress progress) throws IOException {
        String summary = run(asked(progress).ofBackup(), new UnusedReplica(folder, cluster, Optional.empty()));
        end(MERGE + cluster);
        return summary;
    }

    /** Refuses single accounts while the cluster needs a whole backup, or may need one and the operator does not insist. */
    void requireNoRestoreDue(boolean insists) throws AdminException {
        if (beingRestored().isPresent()) {
            throw new AdminException("a restore has not ended. Let it end, or give it up by 'agora restore --abandon'");
        }
        if (!insists && lacksItsData()) {
            throw new AdminException(
                    "this cluster has no accounts. With its first one, mail for all other addresses is refused for good:"
                            + " restore the whole backup, or add --merge if only these accounts are wanted");
        }
    }

    /** Brings single accounts back from a backup; returns what it came to. */
    synchronized String restoreAccounts(
            UnusedReplica backup, AccountRestore.Request request, AccountRestore.Fetch fetch, Progress progress)
            throws IOException {
        return new AccountRestore(target, request, progress).run(backup, catchUpWith(backup), fetch);
    }

    /** {@code import}: the directory that an operator names, on this machine. */
    JsonNode byHand(JsonNode arguments, PartChannel client) throws AdminException {
        String folder = AdminHandler.required(arguments, "directory");
        if (!Files.isWritable(Path.of(folder))) {
            throw new AdminException(
                    folder
                            + " is not a directory that the node may write to; copy it below data.path, and give it to the node's user");
        }
        try {
            UnusedReplica replica = UnusedReplica.of(Path.of(folder));
            DirectoryImport work = ofDirectory(replica.cluster(), new Told(client));
            String summary = run(work, replica);
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("directory", folder)
                    .put("summary", summary)
                    .put("leftOut", work.leftOut());
        } catch (IOException | UncheckedIOException | UnavailableException failed) {
            throw new AdminException(Causes.words(failed), failed);
        }
    }

    /** The import of a directory that an operator names. Unknown addresses are deferred until it has made its accounts. */
    DirectoryImport ofDirectory(ClusterId cluster, Progress progress) {
        String own = MERGE + "directory of " + cluster;
        return asked(progress)
                .ofAnyAge()
                .deferring(isOn -> note(
                        jobs -> isOn ? Stream.concat(jobs, Stream.of(own)) : jobs.filter(job -> !job.equals(own))));
    }

    @Override
    public void close() {
        lane.close();
    }
}
