package dev.agora.core.node.keys;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.Store;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seals stored secrets with the cluster keys. What was sealed is never sealed anew: the keys that were in use before
 * are in the store too, sealed with the one in use, so that a node which has only that one opens all. A node without a
 * cluster key keeps a random key in its data directory instead, so that it reads its own secrets after a restart; when
 * it is given a cluster key later, the file's key still opens what it sealed. Safe for all threads.
 */
public final class StoreSecret {
    /** The file of a node without a cluster key. */
    public static final String FILE = "secrets.key";

    /** Settings object with the keys that were in use before. */
    public static final String FORMER = "FormerClusterKeys";

    /** The same keys, sealed with the key that was in use when the last change began. That change may have ended half done. */
    public static final String FORMER_BEFORE = "FormerClusterKeysBefore";

    private static final Logger log = LoggerFactory.getLogger(StoreSecret.class);

    private final ClusterSecret cluster;
    private final Path file;
    private final List<ClusterKey> kept;
    private final RandomSource random;

    private StoreSecret(ClusterSecret cluster, Path file, List<ClusterKey> kept, RandomSource random) {
        this.cluster = cluster;
        this.file = file;
        this.kept = kept;
        this.random = random;
    }

    /** The keys for the store of {@code directory}. @throws IOException when the key file cannot be read or made; the message names it */
    public static StoreSecret open(ClusterSecret cluster, Path directory, RandomSource random) throws IOException {
        Path file = directory.resolve(FILE);
        Optional<ClusterKey> kept = read(file);
        if (kept.isEmpty() && cluster.configured().isEmpty()) {
            kept = Optional.of(ClusterKey.ofBytes(random.bytes(ClusterKey.BYTES)));
            write(file, kept.get());
        }
        return new StoreSecret(cluster, file, kept.stream().toList(), random);
    }

    /** The keys of the cluster, with which it seals. */
    public ClusterSecret cluster() {
        return cluster;
    }

    /** Whether there is one; else the key is a file of this node. */
    public boolean hasClusterKey() {
        return cluster.configured().isPresent();
    }

    private KeyRing ring() {
        return cluster.keychain().ring();
    }

    /** Seals what is in {@code store}, and opens it, however old it is. */
    public SecretSealer secrets(Store store) {
        return sealer(() -> hasClusterKey() ? join(List.of(ring().primary()), history(store), kept) : kept);
    }

    /** Opens what is in a backup that was made with a key which {@code store} knows of, though this node may never have had it. */
    public SecretSealer secretsOf(Store backup, Store store) {
        return sealer(() -> join(history(backup, history(store)), kept));
    }

    /**
     * Seals what users carry, and opens it until its key is removed: whoever has that could make one for any account. The key of a node that stood alone opens
     * none once there is a cluster key, because all nodes learn it and nobody can remove it.
     */
    public SecretSealer tokens() {
        return sealer(() -> hasClusterKey() ? ring().all() : kept);
    }

    /** The key by which push services know the cluster. */
    public WebPushKey pushKey(Store store) {
        return new WebPushKey(() -> oldest(store));
    }

    /** The first key that the cluster had: what is derived from it stays the same when keys change. */
    public ClusterKey oldest(Store store) {
        return hasClusterKey() ? history(store).getFirst() : kept.getFirst();
    }

    /** Whether the cluster used a key before the one that this node uses. The node itself may never have had it. */
    public boolean isFormer(ClusterKey key, Store store) {
        return history(store).stream()
                .takeWhile(earlier -> !earlier.equals(ring().primary()))
                .anyMatch(key::equals);
    }

    /** What {@link #FORMER} must hold before {@code next} is in use. */
    public byte[] sealFormer(Store store, ClusterKey next) {
        return seal(upTo(next, store), next);
    }

    /** The history without the ring's keys after {@code last}, which its owner must not learn. The key of a node that stood alone may come after it, and stays. */
    private List<ClusterKey> upTo(ClusterKey last, Store store) {
        List<ClusterKey> own = ring().keys();
        List<ClusterKey> later = own.subList(own.indexOf(last) + 1, own.size());
        return history(store).stream().filter(key -> !later.contains(key)).toList();
    }

    /** Whether this node has sealed with another key than the one in use: an earlier cluster key, or its own while it stood alone. */
    public boolean hasFormerKeys() {
        return hasClusterKey() && (!kept.isEmpty() || ring().inUse() > 0);
    }

    /** What {@link #FORMER} must hold so that a node which has only the key in use opens all that this one opens; empty when it does. */
    public Optional<byte[]> sealMissing(Store store) {
        ClusterKey inUse = ring().primary();
        List<ClusterKey> known = join(upTo(inUse, store), kept);
        return hasClusterKey() && !history(store, List.of(inUse)).containsAll(known)
                ? Optional.of(seal(known, inUse))
                : Optional.empty();
    }

    private byte[] seal(List<ClusterKey> former, ClusterKey next) {
        ByteBuffer bytes = ByteBuffer.allocate(former.size() * ClusterKey.BYTES);
        former.forEach(key -> bytes.put(key.toBytes()));
        return new SecretSealer(KeyRing.of(next), random::bytes).seal(bytes.array(), FORMER);
    }

    /** All cluster keys that this node can know of, the oldest first. */
    private List<ClusterKey> history(Store store) {
        return history(store, ring().keys());
    }

    private List<ClusterKey> history(Store store, List<ClusterKey> own) {
        Optional<byte[]> former = former(store, FORMER, own).or(() -> former(store, FORMER_BEFORE, own));
        List<ClusterKey> history = new ArrayList<>();
        if (former.isPresent()) {
            ByteBuffer bytes = ByteBuffer.wrap(former.get());
            while (bytes.hasRemaining()) {
                byte[] key = new byte[ClusterKey.BYTES];
                bytes.get(key);
                history.add(ClusterKey.ofBytes(key));
            }
        }
        return join(history, own);
    }

    private Optional<byte[]> former(Store store, String setting, List<ClusterKey> own) {
        return store.read(reads -> reads.setting(setting))
                .flatMap(row -> sealer(() -> own).open(row, FORMER));
    }

    private SecretSealer sealer(Supplier<List<ClusterKey>> keys) {
        return new SecretSealer(keys, random::bytes);
    }

    @SafeVarargs
    private static List<ClusterKey> join(List<ClusterKey>... parts) {
        Set<ClusterKey> all = new LinkedHashSet<>();
        for (List<ClusterKey> part : parts) {
            all.addAll(part);
        }
        return List.copyOf(all);
    }

    /** What opens secrets that were sealed with the key file of {@code directory}. @throws IOException when it cannot be read */
    public static SecretSealer kept(Path directory, RandomSource random) throws IOException {
        Path file = directory.resolve(FILE);
        ClusterKey key = read(file).orElseThrow(() -> new IOException(file + " is missing"));
        return new SecretSealer(KeyRing.of(key), random::bytes);
    }

    /** Writes the key of a node without a cluster key into a backup. It comes from memory, for nothing has checked its file since the start. */
    public void saveTo(Path backup) throws IOException {
        write(backup.resolve(FILE), kept.getFirst());
    }

    /** Writes the key of a node without a cluster key again if somebody has removed its file. Else the next start would make another key. */
    public void keepFile() throws IOException {
        if (!hasClusterKey() && !DurableFiles.exists(file)) {
            write(file, kept.getFirst());
            log.warn("{} was removed while the node ran, and is written again", file);
        }
    }

    private static Optional<ClusterKey> read(Path file) throws IOException {
        try {
            return Optional.of(ClusterKey.ofSecret(Files.readString(file).strip()));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new IOException(
                    "the key of the store's secrets in " + file + " cannot be read (" + unreadable
                            + "): restore the file, or remove it and set the coordinator again",
                    unreadable);
        }
    }

    private static void write(Path file, ClusterKey key) throws IOException {
        String secret = ClusterKey.generate(key.toBytes());
        DurableFiles.replace(file, (secret + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}
