package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificate;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.mail.Bodies;
import dev.agora.core.mail.importing.AccountRestore;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.RandomId;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.FileChunks;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a backup of the cluster's data through the admin socket, and restores one. The copy is of one moment: links to
 * the store's and the blobs' files in a directory of its own, offered one after another; the client says which it
 * lacks. One at a time; safe for all threads.
 */
final class Backups {
    /** How long one file may take between the node and the command. */
    static final Duration PATIENCE = Duration.ofHours(1);

    private static final Logger log = LoggerFactory.getLogger(Backups.class);
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final int PORTION = 1000;
    private static final String PURPOSE = "backup";
    private static final String NO_MAJORITY =
            "this node cannot confirm with the others that it has everything; 'agora cluster status' says why";
    private static final String STAYS_DELETED =
            "; what this cluster has deleted stays deleted: to get that back, add --account ADDRESS";
    /** What a backup consists of. */
    private static final Pattern NAME =
            Pattern.compile("store/[A-Za-z0-9_-][A-Za-z0-9._-]*|blobs/[0-9a-f]{2}/[0-9a-f]{62}|" + StoreSecret.FILE);

    private final Path scratch;
    private final Parts parts;
    private final Duration patience;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    /** Removes what a killed node left of a backup. That may be millions of links, so the start does not wait for it. */
    Backups(Path data, Parts parts, Duration patience) throws IOException {
        this.scratch = data.resolve("backup.tmp");
        this.parts = parts;
        this.patience = patience;
        Path left = data.resolve("backup.left");
        if (Files.exists(scratch)) {
            DurableFiles.deleteTree(left);
            Files.move(scratch, left);
        }
        Thread.ofVirtual().name("backup-left").start(() -> remove(left));
    }

    private static void remove(Path left) {
        try {
            DurableFiles.deleteTree(left);
        } catch (IOException failed) {
            log.warn("{} cannot be removed, delete it by hand: {}", left, failed.toString());
        }
    }

    /** The parts of the node that backup and restore depend on. */
    record Parts(
            RocksStore store,
            OperationWriter writer,
            Bodies bodies,
            StoreSecret secret,
            WallClock clock,
            Supplier<Optional<ClusterId>> cluster,
            Imports imports) {}

    /**
     * {@code backup}: a part that says what it is a backup of, then each file. A node without a majority gives what it has, which may be the last
     * copy, and says {@code unconfirmed}.
     */
    JsonNode give(JsonNode arguments, PartChannel client) throws AdminException, IOException {
        ClusterId cluster = parts.cluster.get().orElseThrow(() -> new AdminException(NO_MAJORITY));
        boolean isConfirmed = parts.writer.catchUp();
        if (!isConfirmed && arguments.has("former")) {
            throw new AdminException(NO_MAJORITY + ". To save what it has, name a new directory");
        }
        requireDispensable(arguments.path("former"), cluster, parts.store.history());
        begin();
        try {
            DurableFiles.deleteTree(scratch); // What made the last run fail may have kept it from tidying up too.
            Files.createDirectories(scratch);
            // What is named at the moment of the copy was named before it, or is named behind it.
            link(false);
            BackupCheck check = new BackupCheck(parts.store);
            // A key that comes into use later would not open the secrets of the copy.
            byte[] sealed = sealer().seal(cluster.toString().getBytes(StandardCharsets.US_ASCII), PURPOSE);
            long entry = parts.store.copyTo(scratch.resolve(DataDirectory.STORE));
            link(true);
            ObjectNode label = JSON.objectNode()
                    .put("cluster", cluster.toString())
                    .put("entry", entry)
                    .put(
                            "made",
                            parts.clock
                                    .instant()
                                    .truncatedTo(ChronoUnit.SECONDS)
                                    .toString())
                    .put("tip", parts.store.history().tip()) // Read after the copy, so that it covers all of it.
                    .put("format", parts.store.logFormat());
            label.put(
                    "accounts",
                    parts.store
                            .read(reads -> reads.ofEachAccount(StoredAccount::id))
                            .size());
            if (!isConfirmed) {
                label.put("unconfirmed", true);
            }
            if (parts.secret.hasClusterKey()) {
                label.put("key", HexFormat.of().formatHex(sealed));
            } else {
                parts.secret.saveTo(scratch);
            }
            client.send(label);
            try (StallWatch watch = new StallWatch(client, patience)) {
                offerAll(client, check, watch);
            }
            return JSON.objectNode()
                    .put("copiedDamage", check.lacksMessages())
                    .put("unreadable", parts.store.damagedMessages().unreadable());
        } catch (UnavailableException failed) {
            throw new AdminException(Causes.words(failed), failed);
        } finally {
            end();
        }
    }

    /** The nightly backup must not replace the one that is needed now. {@code former} is its label. */
    private void requireDispensable(JsonNode former, ClusterId cluster, History history) throws AdminException {
        if (!former.path("cluster").asText().equals(cluster.toString())) {
            return; // There is none, or the command refuses it.
        }
        boolean wentBack = former.path("entry").asLong() > history.lastIndex()
                || history.contradicts(former.path("tip").asText());
        if (wentBack || (former.path("accounts").asLong() > 0 && parts.imports.lacksItsData())) {
            throw new AdminException(
                    (wentBack
                                    ? "the former backup has changes that this cluster has lost"
                                    : "this cluster has no accounts, or its restore has not ended")
                            + ": bring back what you need by 'agora restore', then move the backup away or name another directory");
        }
    }

    private ClusterId own() throws AdminException {
        Optional<ClusterId> cluster = parts.cluster.get();
        if (cluster.isEmpty() || !parts.writer.catchUp()) {
            throw new AdminException(NO_MAJORITY);
        }
        return cluster.get();
    }

    private void begin() throws AdminException {
        if (!isBusy.compareAndSet(false, true)) {
            throw new AdminException(
                    "a backup or a restore is under way on this node: wait for its end, or end its command if that hangs. A large one still tidies up after its command");
        }
    }

    private void end() {
        try {
            remove(scratch);
        } finally {
            isBusy.set(false);
        }
    }

    /** Gives each large blob that is named now a second name. At last, one that no node has becomes an empty file, so that a backup which has it keeps it. */
    private void link(boolean isLast) throws IOException {
        byte[] after = new byte[0];
        boolean mayWait = true;
        while (true) {
            byte[] from = after;
            List<LargeBlob> portion = parts.store.read(reads -> reads.largeBlobsAfter(from, PORTION));
            if (portion.isEmpty()) {
                return;
            }
            for (LargeBlob blob : portion) {
                Path link = scratch.resolve(BlobFiles.relativePath(blob.blob()));
                if (!Files.exists(link)) {
                    Files.createDirectories(link.getParent());
                    boolean isLinked = parts.bodies.link(blob, link, mayWait);
                    mayWait &= isLinked; // Waiting for each of many blobs that no node has would take days.
                    if (!isLinked && isLast) {
                        Files.createFile(link);
                    }
                }
            }
            after = portion.getLast().blob().toByteArray();
        }
    }

    private void offerAll(PartChannel client, BackupCheck check, StallWatch watch) throws AdminException, IOException {
        for (Path file : DurableFiles.entries(scratch)) {
            if (!Files.isDirectory(file)) {
                offer(file, client, check);
            }
        }
        for (String part : List.of(DataDirectory.STORE, BlobFiles.FOLDER)) {
            Path folder = scratch.resolve(part);
            for (Path entry : DurableFiles.exists(folder) ? DurableFiles.entries(folder) : List.<Path>of()) {
                for (Path file : Files.isDirectory(entry) ? DurableFiles.entries(entry) : List.of(entry)) {
                    offer(file, client, check);
                    watch.moved();
                }
            }
        }
    }

    private void offer(Path file, PartChannel client, BackupCheck check) throws AdminException, IOException {
        ObjectNode offer = JSON.objectNode()
                .put("file", scratch.relativize(file).toString())
                .put("octets", Files.size(file))
                .put("modified", Files.getLastModifiedTime(file).to(TimeUnit.MICROSECONDS));
        client.send(offer);
        if (!client.require().path("want").asBoolean()) {
            return;
        }
        boolean isBlob = isBlob(file);
        if (isBlob && Files.size(file) > 0) {
            parts.bodies.mendLink(new LargeBlob(BlobFiles.blobAt(file), Files.size(file)), file);
        }
        check.add(file);
        client.begin(offer);
        Optional<IOException> failure = FileChunks.read(file, (bytes, count) -> client.write(bytes, 0, count));
        client.end();
        client.flush();
        // A large message costs only itself: the command finds it by its digest.
        if (failure.isPresent() && !(isBlob && BadSectors.haveCaused(failure.get(), file))) {
            throw new AdminException(
                    file.getFileName() + " cannot be read on the node: " + failure.get(), failure.get());
        }
    }

    private boolean isBlob(Path file) {
        return file.startsWith(scratch.resolve(BlobFiles.FOLDER));
    }

    /** {@code restore}: takes the files of a backup, and then stores what they hold. */
    JsonNode take(JsonNode arguments, PartChannel client) throws AdminException, IOException {
        ClusterId cluster = own();
        ClusterId theirs = cluster(arguments);
        requireKnownFormat(arguments.path("format").asInt());
        begin();
        try {
            boolean isWhole = parts.imports.mayRestore(theirs);
            if (isWhole || theirs.equals(cluster)) { // Another site has another key, and a merge opens no secret.
                requireSameKey(arguments, theirs, cluster);
            }
            if (!isWhole && !arguments.path("merge").asBoolean()) {
                requireOwnBackup(theirs, cluster);
            }
            if (isWhole) {
                parts.imports.expectRestore(theirs);
            } else {
                parts.imports.expectMerge(theirs);
            }
            BackupRepair repair = receiveAll(client);
            Told told = new Told(client);
            String summary = isWhole ? restore(theirs, told) : merge(theirs, theirs.equals(cluster), repair, told);
            return JSON.objectNode().put("summary", summary);
        } catch (UncheckedIOException gone) {
            throw new IOException(Causes.words(gone), gone);
        } finally {
            end();
        }
    }

    /** {@code restore --account}: takes the store of a backup, and then asks for the large messages that are needed. */
    JsonNode takeAccounts(JsonNode arguments, PartChannel client) throws AdminException, IOException {
        var _ = own(); // Refuses a node without a majority before any file is sent.
        UnusedReplica backup = new UnusedReplica(scratch, cluster(arguments), Optional.empty());
        requireKnownFormat(arguments.path("format").asInt());
        parts.imports.requireNoRestoreDue(arguments.path("merge").asBoolean());
        var request = new AccountRestore.Request(
                List.of(AdminHandler.required(arguments, "accounts").split(" ", -1)),
                arguments.path("into").asText(""),
                arguments.path("merge").asBoolean());
        begin();
        try {
            var _ = receiveAll(client);
            AccountRestore.Fetch fetch = blobs -> {
                for (BlobId blob : blobs) {
                    client.send(JSON.objectNode()
                            .put("want", BlobFiles.relativePath(blob).toString()));
                }
                var _ = receiveAll(client);
            };
            return JSON.objectNode()
                    .put("summary", parts.imports.restoreAccounts(backup, request, fetch, new Told(client)));
        } catch (UncheckedIOException gone) {
            throw new IOException(Causes.words(gone), gone);
        } finally {
            end();
        }
    }

    private static void requireKnownFormat(int format) throws AdminException {
        if (format > LogFormats.CURRENT.highest()) {
            throw new AdminException("the backup has log format " + format + ", and this version of Agora reads up to "
                    + LogFormats.CURRENT.highest()
                    + ": install the version that made it, or restore a backup from before the upgrade");
        }
    }

    /** Without {@code --merge}, only the cluster's own backup comes in beside other data, and not during a restore. */
    private void requireOwnBackup(ClusterId theirs, ClusterId cluster) throws AdminException {
        Optional<String> other = parts.imports.beingRestored();
        if (other.isPresent()) {
            throw new AdminException(
                    "the backup is of cluster " + theirs + ", and the restore of a backup of cluster " + other.get()
                            + " has not ended. Let that end, give it up by 'agora restore --abandon', or add --merge to import accounts and mail beside it");
        }
        if (!theirs.equals(cluster)) {
            throw new AdminException("the backup is of cluster " + theirs + ", and this is cluster " + cluster
                    + ", which has accounts. If a restore of this backup brought them, that has ended. Otherwise restore into an"
                    + " empty cluster, or add --merge to import accounts and mail beside those that are here");
        }
    }

    /** {@code restore --abandon}, unless the restore still runs here: mail for the accounts that it is about to bring would bounce. */
    JsonNode abandon(JsonNode arguments) throws AdminException {
        begin();
        try {
            return parts.imports.abandon(arguments);
        } finally {
            isBusy.set(false);
        }
    }

    private BackupRepair receiveAll(PartChannel client) throws IOException {
        BackupRepair repair = new BackupRepair(parts.store, parts.bodies);
        Files.createDirectories(scratch);
        client.send(JSON.objectNode()
                .put("ready", true)
                .put("freeBytes", scratch.toFile().getUsableSpace()));
        try (StallWatch watch = new StallWatch(client, patience)) {
            for (JsonNode head = client.require(); !head.has("end"); head = client.require()) {
                Path file = receive(head.path("file").asText(), client);
                if (isBlob(file)) {
                    repair.offer(file);
                }
                watch.moved();
            }
        }
        return repair;
    }

    private String restore(ClusterId theirs, Told told) throws IOException {
        String summary = parts.imports.restore(scratch, theirs, told);
        restoreSecrets(told);
        parts.imports.restored(theirs);
        return summary;
    }

    private String merge(ClusterId theirs, boolean isOwn, BackupRepair repair, Told told) throws IOException {
        String summary = parts.imports.merge(scratch, theirs, told);
        repair.takeFrom(this::openReceived);
        if (isOwn && repair.left() > 0) {
            told.leftOut(repair.left() + " damaged messages", "this backup has no sound copy of them; try another one");
        }
        return summary + repair.words() + (isOwn ? STAYS_DELETED : "");
    }

    private RocksStore openReceived() {
        return RocksStore.open(scratch.resolve(DataDirectory.STORE), (account, types, position) -> {});
    }

    private SecretSealer sealer() {
        return parts.secret.secrets(parts.store);
    }

    /**
     * Keys of certificates are sealed: they are opened with the key of the backup and sealed with the cluster's own. The keys that the backup's cluster had before go
     * with it, for push services know the cluster by the first.
     */
    private void restoreSecrets(Told told) throws IOException {
        try (RocksStore source = openReceived()) {
            SecretSealer theirs = DurableFiles.exists(scratch.resolve(StoreSecret.FILE))
                    ? StoreSecret.kept(scratch, RandomSource.secure())
                    : parts.secret.secretsOf(source, parts.store);
            List<KeyedChain> saved = new ArrayList<>();
            for (StoredCertificate stored : new StoredCertificates(source, parts.writer, theirs, parts.clock).all()) {
                if (stored.chain().isPresent()) {
                    saved.add(stored.chain().get());
                } else {
                    told.leftOut(
                            stored.key(),
                            "the backup's keys do not open it; bring it again by 'agora certificate add'");
                }
            }
            new StoredCertificates(parts.store, parts.writer, sealer(), parts.clock).restore(saved);
            Optional<byte[]> former = source.read(reads -> reads.setting(StoreSecret.FORMER));
            if (former.isPresent()
                    && parts.store
                            .read(reads -> reads.setting(StoreSecret.FORMER))
                            .isEmpty()
                    && !(parts.writer.write(new Command.PutSetting(StoreSecret.FORMER, former.get()))
                            instanceof CommitOutcome.Committed<Applied>)) {
                throw new IOException("the cluster takes no changes now: run the restore again");
            }
        }
    }

    private static ClusterId cluster(JsonNode arguments) throws AdminException {
        try {
            return RandomId.parse(arguments.path("cluster").asText(), ClusterId::new);
        } catch (IllegalArgumentException malformed) {
            throw new AdminException(
                    "the backup does not say of which cluster it is: " + malformed.getMessage(), malformed);
        }
    }

    private void requireSameKey(JsonNode arguments, ClusterId theirs, ClusterId cluster) throws AdminException {
        String check = arguments.path("key").asText("");
        if (check.isEmpty()) {
            return; // Of a node without a cluster key, whose own key is in the backup.
        }
        Optional<byte[]> opened = sealer().open(HexFormat.of().parseHex(check), PURPOSE);
        if (opened.isEmpty()) {
            String remedy = theirs.equals(cluster)
                    ? "if its disks went back to before that key came, change to it again by 'agora cluster key add' and 'use'"
                    : "start the nodes with the key that was set when the backup was made (cluster.key)";
            throw new AdminException("the backup of cluster " + theirs
                    + " was made with another cluster key than this cluster, " + cluster + ", has; " + remedy
                    + ", and restore again");
        }
    }

    private Path receive(String name, PartChannel client) throws IOException {
        if (!NAME.matcher(name).matches()) {
            throw new IOException("'" + name + "' is no file of a backup");
        }
        parts.imports.requireSpace();
        Path file = scratch.resolve(name.replaceFirst("^store/", "store/db-1/"));
        Files.createDirectories(file.getParent());
        // What a failed clean-up has left here may be a link to a file in use.
        try (OutputStream output = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            client.readTo(output);
        }
        return file;
    }
}
