package dev.agora.core.bootstrap.backup;

import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Writes a new backup beside the former one; {@link #commit} puts it in its place. Confined to the command that makes it. */
public final class BackupWriter implements AutoCloseable {
    /** Begins the names of the files that are not finished. */
    private static final String INCOMING = "incoming-";

    /** File browsers and NAS systems put entries of their own beside them. */
    private static final String BLOB_FOLDERS = "[0-9a-f][0-9a-f]";

    /** Files are synced together when they are so many, or so large. */
    static final int MOST_UNSAVED = 256;

    private static final long MOST_UNSAVED_OCTETS = 256L << 20;

    private final Path root;
    private final String state;
    private final Closeable lock;

    /** The new list, in this run's folder. Where machines do not share their locks, a second run removes it before anything else, so that this one cannot commit. */
    private final Path claim;

    private boolean mayBeCommitted;

    private final BufferedWriter sums;
    private final MessageDigest ownSum = Sha256.begin();
    /** Files of the former backup's store: names below the directory by last names, and their digests. */
    private final Map<String, String> formerStates = new HashMap<>();

    private final Map<String, String> formerDigests = new HashMap<>();
    /** Whole files that may not be on disk yet, with the names that they get then. */
    private final Map<Path, Path> unsaved = new HashMap<>();

    private long unsavedOctets;

    /**
     * Begins a backup; {@code label} says what it is one of.
     *
     * @throws IOException also when it would take the place of anything but a backup of the same cluster, or another one is being written there
     */
    public BackupWriter(BackupDirectory directory, Map<String, String> label) throws IOException {
        if (label.toString().chars().anyMatch(Character::isISOControl)) {
            throw new IOException(
                    "the node's label of the backup has a control character: check who listens on its socket");
        }
        directory.requireNoLinks();
        root = directory.root();
        DurableFiles.createPrivateDirectory(root);
        String cluster = label.getOrDefault("cluster", "");
        requireOwn(directory, cluster, label.containsKey(BackupDirectory.UNCONFIRMED));
        lock = BackupLock.forWriting(root, cluster);
        try {
            finishReplacing();
            for (Path file : unfinishedFiles()) {
                Files.deleteIfExists(file);
            }
            if (DurableFiles.exists(root.resolve(BackupDirectory.SUMS))) {
                directory.each(this::remember);
                if (directory.checkOwnSum().isPresent()) {
                    formerStates.clear(); // A damaged digest must not get into the new list. The store is copied again.
                }
            }
            // Interrupted runs must not fill the disk, each with a copy of the store.
            removeStatesBut(folder -> formerDigests.keySet().stream().anyMatch(name -> name.startsWith(folder)));
            int number = 1;
            while (Files.exists(root.resolve(BackupDirectory.STATE + number))) {
                number++;
            }
            state = BackupDirectory.STATE + number + "/";
            DurableFiles.createPrivateDirectory(root.resolve(state));
            claim = Files.createTempFile(root.resolve(state), INCOMING, "");
            sums = Files.newBufferedWriter(claim);
        } catch (IOException failed) {
            lock.close();
            throw failed;
        }
        line(BackupDirectory.BEGIN);
        for (Map.Entry<String, String> entry : label.entrySet()) {
            line("# " + entry.getKey() + " " + entry.getValue());
        }
    }

    /** A lone node that has lost its disk comes back as a new, empty cluster, whose nightly backup must not remove the one that is needed now. */
    private void requireOwn(BackupDirectory directory, String cluster, boolean isUnconfirmed) throws IOException {
        List<Path> parts = DurableFiles.entries(root, "{blobs,state-*}");
        if (!directory.holdsOne() && parts.isEmpty()) {
            return;
        }
        if (isUnconfirmed) {
            throw new IOException(
                    root + " may hold newer mail than a node without a majority has: name a new directory");
        }
        // Without its list, a backup that was interrupted or damaged still has mail.
        String former = directory.holdsOne()
                ? directory.label().getOrDefault("cluster", "")
                : BackupLock.lastCluster(root, cluster)
                        .orElseThrow(() -> new IOException(
                                parts.getFirst() + " is of no backup, and would be removed: name a new directory"));
        if (!former.equals(cluster)) {
            throw new IOException(root + " holds a backup of cluster " + former + ", and this is cluster " + cluster
                    + ": restore it if this cluster has lost its data, and move it away or name another directory");
        }
    }

    /** After {@link #replaceList} has failed halfway, the only list is a whole one under its former name. */
    private void finishReplacing() throws IOException {
        Path list = root.resolve(BackupDirectory.SUMS);
        for (Path file : unfinishedFiles()) {
            if (!DurableFiles.exists(list) && isWholeList(file)) {
                Files.move(file, list, StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }

    private static boolean isWholeList(Path file) throws IOException {
        try (InputStream input = Files.newInputStream(file)) {
            byte[] begin = (BackupDirectory.BEGIN + "\n").getBytes(StandardCharsets.UTF_8);
            byte[] end = ("\n" + BackupDirectory.END + "\n").getBytes(StandardCharsets.UTF_8);
            if (!Arrays.equals(input.readNBytes(begin.length), begin)) {
                return false;
            }
            input.skipNBytes(Math.max(0, Files.size(file) - begin.length - end.length));
            return Arrays.equals(input.readAllBytes(), end);
        }
    }

    private List<Path> unfinishedFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : DurableFiles.entries(root, BackupDirectory.STATE + "[0-9]*")) {
            if (Files.isDirectory(folder)) {
                files.addAll(DurableFiles.entries(folder, INCOMING + "*"));
            }
        }
        return files;
    }

    private void remember(String name, String digest) {
        if (name.startsWith(BackupDirectory.STATE)) {
            formerStates.put(name.substring(name.lastIndexOf('/') + 1), name);
            formerDigests.put(name, digest);
        }
    }

    /** Writes the bytes of a file. */
    @FunctionalInterface
    public interface Source {
        /** Writes them all. */
        void writeTo(OutputStream output) throws IOException;
    }

    /**
     * A file that the node offers.
     *
     * @param octets 0 for a blob that the cluster has lost
     * @param modified microseconds since 1970
     */
    public record Offer(String name, long octets, long modified) {
        private static final Pattern NAME =
                Pattern.compile("(store/)?" + BackupDirectory.FILE + "|" + BackupDirectory.BLOB);

        /** Checks the name: the command may have more rights than the node. */
        public Offer {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("the node offers '" + name + "', which is no file of a backup");
            }
        }

        boolean isBlob() {
            return BackupDirectory.isBlob(name);
        }

        private String lastName() {
            return name.substring(name.lastIndexOf('/') + 1);
        }

        private boolean isSame(Path file) throws IOException {
            return Files.exists(file)
                    && (Files.size(file) == octets || (isBlob() && octets == 0))
                    && (isBlob() || Files.getLastModifiedTime(file).to(TimeUnit.MICROSECONDS) == modified);
        }
    }

    /** Whether the former backup, or one that was interrupted, has the file already; then it belongs to this one too. */
    public boolean has(Offer offer) throws IOException {
        if (offer.isBlob()) {
            boolean isHere = offer.isSame(root.resolve(offer.name));
            if (isHere) {
                note(digestOf(offer.name), offer.name);
            }
            return isHere;
        }
        String former = formerStates.getOrDefault(offer.lastName(), "");
        if (former.isEmpty() || !offer.isSame(root.resolve(former))) {
            return false;
        }
        // The store never changes a file of tables, and no two were written in the same microsecond.
        try {
            Files.createLink(root.resolve(state + offer.lastName()), root.resolve(former));
        } catch (FileSystemException noHardLinks) {
            return false; // As on some network shares. The node sends the file again.
        }
        note(formerDigests.getOrDefault(former, ""), state + offer.lastName());
        return true;
    }

    /** A blob's name is its digest. */
    private static String digestOf(String blob) {
        return blob.substring(BackupDirectory.BLOBS.length()).replace("/", "");
    }

    private void note(String digest, String name) throws IOException {
        line(digest + "  " + name);
    }

    private void line(String line) throws IOException {
        ownSum.update(line.getBytes(StandardCharsets.UTF_8));
        sums.write(line + "\n");
    }

    /** Writes a file. Returns false, and leaves it out, when a blob is another one than its name says. */
    public boolean write(Offer offer, Source source) throws IOException {
        String place = offer.isBlob() ? offer.name : state + offer.lastName();
        Path fresh = claim.resolveSibling(claim.getFileName() + "-" + unsaved.size());
        MessageDigest sum = Sha256.begin();
        try (OutputStream output = new DigestOutputStream(Files.newOutputStream(fresh), sum)) {
            source.writeTo(output);
        }
        String digest = HexFormat.of().formatHex(sum.digest());
        if (offer.isBlob() && !digest.equals(digestOf(offer.name))) {
            Files.delete(fresh);
            return false;
        }
        Path target = root.resolve(place);
        DurableFiles.createPrivateDirectory(Objects.requireNonNull(target.getParent()));
        Files.setLastModifiedTime(fresh, FileTime.from(offer.modified, TimeUnit.MICROSECONDS));
        note(digest, place);
        unsaved.put(fresh, target);
        unsavedOctets += offer.octets;
        if (unsaved.size() == MOST_UNSAVED || unsavedOctets >= MOST_UNSAVED_OCTETS) {
            save();
        }
        return true;
    }

    /** A file is on disk before it has its name, for {@link #has} trusts name and size. A sync that failed is not repeated: the second would pass. */
    private void save() throws IOException {
        Map<Path, Path> files = Map.copyOf(unsaved);
        unsaved.clear();
        unsavedOctets = 0;
        if (!files.isEmpty()) {
            requireClaim();
        }
        DurableFiles.syncAll(files.keySet());
        for (Map.Entry<Path, Path> file : files.entrySet()) {
            Files.move(
                    file.getKey(),
                    file.getValue(),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void requireClaim() throws IOException {
        if (!DurableFiles.exists(claim)) {
            throw new IOException("another backup has begun in " + root
                    + ", whose file system shares no locks: give each node a directory");
        }
    }

    /** Whether {@link #commit} would remove a former backup. */
    public boolean replacesOne() {
        return !formerDigests.isEmpty();
    }

    /** Notes in the list how many messages could not be saved. To be called after the last file. */
    public void lacks(long messages) throws IOException {
        if (messages > 0) {
            line(BackupDirectory.LACKING + messages);
        }
    }

    /** Makes this the backup that the directory holds, and removes what belongs to the former one only. */
    public void commit() throws IOException {
        save();
        line(BackupDirectory.OWN_SUM + HexFormat.of().formatHex(ownSum.digest()));
        line(BackupDirectory.END);
        sums.close();
        requireClaim();
        DurableFiles.sync(root.resolve(state));
        DurableFiles.sync(claim);
        syncFolders(root.resolve(BackupDirectory.BLOBS));
        replaceList();
        try {
            removeOthers();
        } catch (IOException failed) {
            throw new LeftoverException(failed);
        }
    }

    /** A share may rename in two steps. After a failure between them, the new state is the only one that has a list. */
    private void replaceList() throws DoubtException {
        mayBeCommitted = true;
        Path list = root.resolve(BackupDirectory.SUMS);
        try {
            Files.move(claim, list, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            DurableFiles.sync(root);
        } catch (IOException failed) {
            throw new DoubtException(
                    Causes.words(failed)
                            + "; the new backup may have replaced the former one: back up again, or run 'agora backup verify "
                            + root + "'. If " + list + " is gone, give that name to " + claim,
                    failed);
        }
    }

    /** It is not known which backup the directory holds; the message has the remedy. */
    public static final class DoubtException extends IOException {
        private static final long serialVersionUID = 1;

        private DoubtException(String message, IOException cause) {
            super(message, cause);
        }
    }

    /** The new backup is in place, and a file of the former one could not be removed. */
    public static final class LeftoverException extends IOException {
        private static final long serialVersionUID = 1;

        private LeftoverException(IOException cause) {
            super(Causes.words(cause), cause);
        }
    }

    private static void syncFolders(Path blobs) throws IOException {
        if (Files.exists(blobs)) {
            DurableFiles.syncAll(DurableFiles.entries(blobs, BLOB_FOLDERS));
            DurableFiles.sync(blobs);
        }
    }

    /** {@code isKept} gets each name as {@code state-N/}. */
    private void removeStatesBut(Predicate<String> isKept) throws IOException {
        for (Path other : DurableFiles.entries(root, BackupDirectory.STATE + "*")) {
            String name = other.getFileName() + "/";
            if (name.matches(BackupDirectory.STATE + "\\d+/") && !isKept.test(name)) {
                DurableFiles.deleteTree(other);
            }
        }
    }

    private void removeOthers() throws IOException {
        removeStatesBut(state::equals);
        // Blobs are named in order, so those of one folder stand together.
        Set<String> folders = new HashSet<>();
        Set<String> kept = new HashSet<>();
        String[] folder = {""};
        new BackupDirectory(root).each((name, digest) -> {
            if (name.startsWith(BackupDirectory.BLOBS)) {
                int last = name.lastIndexOf('/');
                if (!folder[0].equals(name.substring(0, last))) {
                    keepOnly(root.resolve(folder[0]), kept);
                    kept.clear();
                    folder[0] = name.substring(0, last);
                    folders.add(folder[0]);
                }
                kept.add(name.substring(last + 1));
            }
        });
        keepOnly(root.resolve(folder[0]), kept);
        removeUnnamed(folders);
    }

    /** Empties the folders of blobs that hold none of this backup. */
    private void removeUnnamed(Set<String> folders) throws IOException {
        Path blobs = root.resolve(BackupDirectory.BLOBS);
        if (Files.exists(blobs)) {
            for (Path folder : DurableFiles.entries(blobs, BLOB_FOLDERS)) {
                if (!folders.contains(BackupDirectory.BLOBS + folder.getFileName())) {
                    keepOnly(folder, Set.of());
                }
            }
        }
    }

    private void keepOnly(Path folder, Set<String> kept) throws IOException {
        if (folder.equals(root)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, Files::isRegularFile)) {
            for (Path file : files) {
                if (!kept.contains(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Without a commit, the blobs that were written serve the next attempt. The copy of the store serves nobody, and may have filled the node's own disk. */
    @Override
    public void close() throws IOException {
        try (lock) {
            try (sums) {
                save();
            } finally {
                if (!mayBeCommitted
                        && Files.deleteIfExists(claim)) { // A share may answer a mere question from its cache.
                    DurableFiles.deleteTree(root.resolve(state));
                }
            }
        }
    }
}
