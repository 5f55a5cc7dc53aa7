package dev.agora.core.crypto;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Caches;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Seals with AES-256-GCM under a key derived for this plane, node and boot id, the nonce being the counter; so no pair of key and nonce
 * repeats, whatever happens to disks and clocks. The derived keys of others are cached, bounded, only once a tag of theirs verified. Safe for
 * all threads; only deriving a key takes a lock. When the ring changes, all that follows is sealed and opened by the new one. Source: NIST SP 800-38D §8.2.1 (deterministic nonces).
 */
public final class PlaneSealer implements DatagramSealer {
    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int NO_KEY = 0;
    private static final int MAX_CACHED_KEYS = 4096;

    private final Plane plane;
    private final NodeId self;
    private final BootId boot;
    private final Keychain keychain;
    private final AtomicLong counter = new AtomicLong();
    private final Cache<KeyPlace, SecretKey> provenKeys =
            Caches.builder().maximumSize(MAX_CACHED_KEYS).build();
    private final AtomicReference<@Nullable Cipher> spareSealer = new AtomicReference<>();
    private final AtomicReference<@Nullable Cipher> spareOpener = new AtomicReference<>();

    private volatile Keys derived; // Replaced by whichever thread first finds that the ring has changed.

    /** The ring as this plane uses it. */
    private record Keys(KeyRing ring, List<PlaneKey> accepted, List<PlaneKey> removed, SecretKey own) {
        int hint() {
            return accepted.getFirst().hint();
        }
    }

    /** A sealer for one start of one node, with keys that stay as they are. */
    public PlaneSealer(KeyRing ring, Plane plane, NodeId self, BootId boot) {
        this(new Keychain(ring, _ -> {}), plane, self, boot);
    }

    /** A sealer for one start of one node. */
    public PlaneSealer(Keychain keychain, Plane plane, NodeId self, BootId boot) {
        this.plane = plane;
        this.self = self;
        this.boot = boot;
        this.keychain = keychain;
        this.derived = derive(keychain.ring());
    }

    private Keys keys() {
        KeyRing ring = keychain.ring();
        Keys present = derived;
        if (!present.ring.equals(ring)) {
            present = derive(ring);
            derived = present;
        }
        return present;
    }

    private Keys derive(KeyRing ring) {
        List<PlaneKey> accepted = of(ring.all());
        return new Keys(ring, accepted, of(ring.removed()), accepted.getFirst().sealingKey(self, boot));
    }

    private List<PlaneKey> of(List<ClusterKey> keys) {
        return keys.stream().map(key -> new PlaneKey(key, plane)).toList();
    }

    @Override
    public int overheadBytes() {
        return SealHeader.BYTES + TAG_BYTES;
    }

    @Override
    public byte[] seal(byte[] plaintext) {
        Keys keys = keys();
        long number = counter.incrementAndGet();
        SealHeader header = new SealHeader(plane.code(), keys.hint(), self, boot, number);
        byte[] sealed = new byte[SealHeader.BYTES + plaintext.length + TAG_BYTES];
        header.write(ByteBuffer.wrap(sealed));
        try {
            Cipher cipher = take(spareSealer);
            cipher.init(Cipher.ENCRYPT_MODE, keys.own, nonce(number));
            cipher.updateAAD(sealed, 0, SealHeader.BYTES);
            cipher.doFinal(plaintext, 0, plaintext.length, sealed, SealHeader.BYTES);
            spareSealer.set(cipher);
            return sealed;
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("sealing " + plaintext.length + " bytes failed", broken);
        }
    }

    @Override
    public Optional<Opened> open(byte[] sealed) {
        if (sealed.length < overheadBytes()) {
            return Optional.empty();
        }
        Optional<SealHeader> header = SealHeader.read(sealed);
        if (header.isEmpty() || header.get().plane() != plane.code()) {
            return Optional.empty();
        }
        Keys keys = keys();
        for (PlaneKey key : keys.accepted) {
            if (key.hint() == header.get().keyHint()) {
                Optional<Opened> opened = openWith(key, header.get(), sealed);
                if (opened.isPresent()) {
                    if (key != keys.accepted.getFirst()) {
                        keychain.follow(
                                ring -> ring.upTo(key.source())); // When it is a newer one, the cluster uses that now.
                    }
                    return opened;
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<byte[]> correction(byte[] sealed) {
        if (sealed.length <= overheadBytes()) {
            return Optional.empty();
        }
        return SealHeader.read(sealed)
                .filter(header -> header.plane() == plane.code())
                .filter(header -> keys().removed.stream()
                        .anyMatch(key -> key.hint() == header.keyHint()
                                && openWith(key, header, sealed).isPresent()))
                .map(_ -> seal(new byte[0]));
    }

    @Override
    public boolean isOfOtherKey(byte[] sealed) {
        return SealHeader.read(sealed)
                .filter(header -> header.plane() == plane.code())
                .filter(header -> keys().accepted.stream().noneMatch(key -> key.hint() == header.keyHint()))
                .isPresent();
    }

    @Override
    public byte[] notice() {
        byte[] bare = new byte[SealHeader.BYTES];
        new SealHeader(plane.code(), NO_KEY, self, boot, 1).write(ByteBuffer.wrap(bare));
        return bare;
    }

    private Optional<Opened> openWith(PlaneKey planeKey, SealHeader header, byte[] sealed) {
        KeyPlace place = new KeyPlace(planeKey.hint(), header.origin(), header.boot());
        SecretKey known = provenKeys.getIfPresent(place);
        SecretKey key = known != null ? known : planeKey.sealingKey(header.origin(), header.boot());
        byte[] plaintext = decrypt(key, header.counter(), sealed);
        if (plaintext == null) {
            return Optional.empty();
        }
        if (known == null) {
            provenKeys.put(place, key);
        }
        return Optional.of(new Opened(header.origin(), header.boot(), header.counter(), plaintext));
    }

    /** The plaintext, null when the tag does not verify. */
    private byte @Nullable [] decrypt(SecretKey key, long number, byte[] sealed) {
        Cipher cipher = take(spareOpener);
        try {
            cipher.init(Cipher.DECRYPT_MODE, key, nonce(number));
            cipher.updateAAD(sealed, 0, SealHeader.BYTES);
            return cipher.doFinal(sealed, SealHeader.BYTES, sealed.length - SealHeader.BYTES);
        } catch (AEADBadTagException forged) {
            return null;
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("opening " + sealed.length + " bytes failed", broken);
        } finally {
            spareOpener.set(cipher);
        }
    }

    private static Cipher take(AtomicReference<@Nullable Cipher> spare) {
        Cipher cipher = spare.getAndSet(null);
        if (cipher != null) {
            return cipher;
        }
        try {
            return Cipher.getInstance(CIPHER);
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("the JDK lacks " + CIPHER, absent);
        }
    }

    private static GCMParameterSpec nonce(long number) {
        byte[] nonce = new byte[NONCE_BYTES];
        ByteBuffer.wrap(nonce).putLong(NONCE_BYTES - Long.BYTES, number);
        return new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce);
    }

    /** Identifies a derived key by the hint of its cluster key, a node id and a boot id. */
    private record KeyPlace(int hint, NodeId origin, BootId boot) {}
}
