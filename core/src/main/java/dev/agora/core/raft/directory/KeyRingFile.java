package dev.agora.core.raft.directory;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.wireformat.raft.KeyRingCopies;
import dev.agora.core.wireformat.raft.KeyRingRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster keys that a node was given while it ran, in its data directory. The key of the settings opens the file, and so does each key that may be
 * put there next. A removed key that the settings have left behind does not, so a copy of the directory tells its owner no later key. Written by one thread at a time.
 */
public final class KeyRingFile implements Keychain.Keeper {
    private static final String NAME = "cluster.keys";
    private static final String PURPOSE = "key ring";

    private final Path file;
    private final ClusterKey configured;
    private final RandomSource random;
    private volatile boolean wasThere; // Published to whoever asks for a loss.

    /** The file of that data directory, for a node whose settings hold {@code configured}; it need not be there. */
    public KeyRingFile(Path directory, ClusterKey configured, RandomSource random) {
        this.configured = configured;
        this.file = directory.resolve(NAME);
        this.random = random;
    }

    /** The ring as it was kept last; empty when there is none that the key of the settings opens. @throws IOException when the file is damaged, or that key was removed; says what to do */
    public Optional<KeyRing> read() throws IOException {
        if (!DurableFiles.exists(file)) {
            return Optional.empty();
        }
        wasThere = true;
        String remedy = "remove it and start the node with the cluster's present key as cluster.key";
        byte[] content = CheckedFile.read(file, remedy);
        try {
            SecretSealer sealer = sealer(configured);
            for (ByteString copy : KeyRingCopies.parseFrom(content).getSealedList()) {
                Optional<byte[]> opened = sealer.open(copy.toByteArray(), PURPOSE);
                if (opened.filter(clear -> clear.length == 0).isPresent()) {
                    throw new IOException("cluster.key is " + configured.fingerprint()
                            + ", which was removed from this cluster and would let its owner in again: set the key in use. "
                            + "'agora cluster key list' on another node shows its fingerprint");
                }
                if (opened.isPresent()) {
                    return Optional.of(ring(KeyRingRecord.parseFrom(opened.get())));
                }
            }
            return Optional.empty();
        } catch (InvalidProtocolBufferException | IllegalArgumentException malformed) {
            throw CheckedFile.corrupt(file, "it holds no key ring", remedy, malformed);
        }
    }

    @Override
    public void keep(KeyRing ring) throws IOException {
        KeyRingRecord.Builder record =
                KeyRingRecord.newBuilder().setInUse(ring.inUse()).setAccepted(ring.accepted());
        ring.keys().forEach(key -> record.addKeys(ByteString.copyFrom(key.toBytes())));
        byte[] clear = record.build().toByteArray();
        KeyRingCopies.Builder copies = KeyRingCopies.newBuilder();
        List<ClusterKey> keys = ring.keys();
        int place = keys.indexOf(configured);
        List<ClusterKey> shutOut = place < 0 || place > ring.accepted() ? ring.removed() : keys.subList(0, place);
        for (ClusterKey key :
                Stream.concat(keys.stream(), Stream.of(configured)).distinct().toList()) {
            // An empty copy tells a start that its settings have gone back.
            byte[] copy = shutOut.contains(key) ? new byte[0] : clear;
            copies.addSealed(ByteString.copyFrom(sealer(key).seal(copy, PURPOSE)));
        }
        CheckedFile.write(file, copies.build().toByteArray());
        wasThere = true;
    }

    /** Whether the file was read or written. */
    public boolean wasThere() {
        return wasThere;
    }

    @Override
    public boolean hasLost() throws IOException {
        return wasThere && !DurableFiles.exists(file);
    }

    private SecretSealer sealer(ClusterKey key) {
        return new SecretSealer(KeyRing.of(key), random::bytes);
    }

    private static KeyRing ring(KeyRingRecord record) {
        return new KeyRing(
                record.getKeysList().stream()
                        .map(bytes -> ClusterKey.ofBytes(bytes.toByteArray()))
                        .toList(),
                record.getInUse(),
                record.getAccepted());
    }
}
