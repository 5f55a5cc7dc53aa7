package dev.agora.core.certificate;

import com.google.protobuf.ByteString;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.UnknownOutcomeException;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.SettingsState;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.PutSetting;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.write.OperationWriter;
import dev.agora.core.wireformat.certificate.CertificateRow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The certificates that all nodes serve, in the replicated store; their private keys are sealed with a key that is derived from the cluster key.
 * Safe for all threads; what changes them waits for the log.
 */
public final class StoredCertificates {
    /** Begins the key of each settings object that holds one. */
    public static final String OBJECT = "Certificate";

    /** Begins the key of each settings object that says: no file brings the certificate of this fingerprint again. Its value is the end of that certificate. */
    private static final String SEEN = "SeenCertificate/";

    private static final int MOST = 100;

    private final Store store;
    private final OperationWriter writer;
    private final SecretSealer sealer;
    private final WallClock clock;

    /** Reads from {@code store}, writes by {@code writer}, seals keys with {@code sealer}. */
    public StoredCertificates(Store store, OperationWriter writer, SecretSealer sealer, WallClock clock) {
        this.store = store;
        this.writer = writer;
        this.sealer = sealer;
        this.clock = clock;
    }

    /** Stores a certificate in place of those that it covers. @throws IOException when it is not known to be stored; says what to do */
    public void put(KeyedChain chain) throws IOException {
        write(placing(chain));
    }

    /** The same in one step of the log, if the stored ones still have that {@link #state}. @throws CertificatesChangedException when they have another one */
    public void put(KeyedChain chain, String ifInState) throws IOException {
        write(new Command.SwapSettings(OBJECT, ifInState, placing(chain)));
    }

    /** Stores the certificates of a backup, except those that have expired or for whose names the cluster or the backup has a better one. @throws IOException as {@link #put} */
    public void restore(List<KeyedChain> saved) throws IOException {
        Instant now = clock.instant();
        List<KeyedChain> others = all().stream()
                .flatMap(row -> row.chain().stream())
                .filter(chain -> !saved.contains(chain))
                .toList();
        for (KeyedChain chain : CertificateRank.best(saved)) {
            if (now.isBefore(chain.ends()) && CertificateRank.isNews(chain, others, now)) {
                put(chain);
            }
        }
    }

    /**
     * Stores the certificate of a watched file, unless the cluster has a better one for one of its names. Each certificate has this chance once, so a file never
     * undoes what an administrator did afterwards. Only issuers that a file lacked at first are added later. Returns whether it was stored.
     *
     * @throws IOException when that cannot be decided now, or is not known to be stored; to be tried again
     */
    public boolean offer(KeyedChain file) throws IOException {
        Instant now = clock.confirmed().orElseThrow(() -> new IOException("the cluster's time is not known yet"));
        if (now.isBefore(file.begins())) {
            throw new IOException("it is not valid before " + file.begins());
        }
        if (file.flaw(now).isPresent()) {
            return false;
        }
        if (!catchUp()) {
            throw new IOException("this node cannot confirm which certificates the cluster has");
        }
        // In a row of its own, it cannot overwrite a better one that another node stores at this moment.
        String key = OBJECT + "/" + file.fingerprint();
        List<StoredCertificate> all = all();
        for (StoredCertificate row : all) {
            if (row.key().equals(key) && row.chain().filter(file::lengthens).isPresent()) {
                write(placing(file, key, List.of(row), file::covers).getFirst());
                return true;
            }
        }
        if (store.read(reads -> reads.setting(SEEN + file.fingerprint())).isPresent()) {
            return false;
        }
        // Its own row is there already when an earlier try was interrupted.
        List<KeyedChain> others = all.stream()
                .filter(row -> !row.key().equals(key))
                .flatMap(row -> row.chain().stream())
                .toList();
        boolean isNews = CertificateRank.isNews(file, others, now);
        if (isNews) {
            write(placing(file, key, all, file::covers));
        }
        write(marking(file));
        return isNews;
    }

    /** The commands that mark a certificate as seen, and remove the marks of those that have expired. */
    private List<PutSetting> marking(KeyedChain chain) {
        List<PutSetting> commands = new ArrayList<>();
        for (var mark : store.read(reads -> reads.settings(SEEN)).entrySet()) {
            if (Instant.parse(new String(mark.getValue(), StandardCharsets.US_ASCII))
                    .isBefore(clock.instant())) {
                commands.add(new PutSetting(mark.getKey(), new byte[0]));
            }
        }
        commands.add(new PutSetting(
                SEEN + chain.fingerprint(), chain.ends().toString().getBytes(StandardCharsets.US_ASCII)));
        return commands;
    }

    /** The commands by which somebody else stores a certificate in place of those that it covers, and of the one that {@code isFormer}, whatever its names. */
    public List<PutSetting> succeeding(KeyedChain chain, Predicate<KeyedChain> isFormer) throws IOException {
        return placing(chain, key(chain), all(), isFormer.or(chain::covers));
    }

    private List<PutSetting> placing(KeyedChain chain) throws IOException {
        return placing(chain, key(chain), all(), chain::covers);
    }

    private List<PutSetting> placing(
            KeyedChain chain, String key, List<StoredCertificate> all, Predicate<KeyedChain> isReplaced)
            throws IOException {
        List<StoredCertificate> covered = all.stream()
                .filter(row -> row.chain().filter(isReplaced).isPresent())
                .toList();
        if (all.size() - covered.size() >= MOST) {
            throw new IOException(
                    MOST + " certificates are stored already: remove one with 'agora certificate remove'");
        }
        Instant since = covered.stream()
                .map(StoredCertificate::since)
                .min(Comparator.naturalOrder())
                .orElseGet(clock::instant);
        CertificateRow row = CertificateRow.newBuilder()
                .setChain(chain.chainPem())
                .setSealedKey(ByteString.copyFrom(sealer.seal(chain.keyPem().getBytes(StandardCharsets.UTF_8), OBJECT)))
                .setAddedMillis(since.toEpochMilli())
                .build();
        List<PutSetting> commands = new ArrayList<>();
        commands.add(new PutSetting(key, RowCodec.seal(row)));
        covered.stream()
                .filter(old -> !old.key().equals(key))
                .forEach(old -> commands.add(new PutSetting(old.key(), new byte[0])));
        return commands;
    }

    /** Certificates for the same names share a key. */
    private static String key(KeyedChain chain) {
        String names = String.join(";", chain.names().stream().sorted().toList());
        return OBJECT + "/" + UUID.nameUUIDFromBytes(names.getBytes(StandardCharsets.UTF_8));
    }

    /** Removes one; no watched file brings it back. @throws IOException when it is not known to be removed; says what to do */
    public void remove(StoredCertificate certificate) throws IOException {
        write(removing(certificate));
    }

    /** The same in one step of the log, if the stored ones still have that {@link #state}. @throws CertificatesChangedException when they have another one */
    public void remove(StoredCertificate certificate, String ifInState) throws IOException {
        write(new Command.SwapSettings(OBJECT, ifInState, removing(certificate)));
    }

    private List<PutSetting> removing(StoredCertificate certificate) {
        List<PutSetting> commands = new ArrayList<>();
        certificate.chain().map(this::marking).ifPresent(commands::addAll);
        commands.add(new PutSetting(certificate.key(), new byte[0]));
        return commands;
    }

    private void write(List<PutSetting> commands) throws IOException {
        write(commands.getFirst());
        try {
            for (Command command : commands.subList(1, commands.size())) {
                write(command);
            }
        } catch (IOException failed) {
            throw new UnknownOutcomeException("the cluster took only a part of the change: repeat it", failed);
        }
    }

    private void write(Command command) throws IOException {
        switch (writer.write(command)) {
            case CommitOutcome.Committed<Applied>(Applied applied) -> {
                if (applied.result() instanceof OperationResult.Refused(Reason reason, String text)) {
                    throw reason == Reason.OTHER_STATE ? new CertificatesChangedException() : new IOException(text);
                }
            }
            case CommitOutcome.Rejected<Applied>(String reason) ->
                throw new IOException("the certificate was refused: " + reason);
            case CommitOutcome.NotLeader<Applied> _ ->
                throw new IOException("no node that leads can be reached, so nothing was changed: try again");
            case CommitOutcome.Unknown<Applied>(String reason) ->
                throw new UnknownOutcomeException(
                        reason + "; it may be done: look with 'agora certificate list' before trying again");
        }
    }

    /** Waits until this node shows what the cluster had acknowledged; returns false when it cannot learn that. */
    public boolean catchUp() {
        return writer.catchUp();
    }

    /** A digest of all that are stored. */
    public String state() {
        return SettingsState.of(store.read(reads -> reads.settings(OBJECT)));
    }

    /** All that are stored, those first whose names have had one for the longest time. */
    public List<StoredCertificate> all() {
        return store.read(reads -> reads.settings(OBJECT)).entrySet().stream()
                .map(entry -> read(entry.getKey(), RowCodec.open(CertificateRow.parser(), entry.getValue())))
                .sorted(Comparator.comparing(StoredCertificate::since))
                .toList();
    }

    private StoredCertificate read(String key, CertificateRow row) {
        Instant since = Instant.ofEpochMilli(row.getAddedMillis());
        try {
            byte[] privateKey = sealer.open(row.getSealedKey().toByteArray(), OBJECT)
                    .orElseThrow(() -> new IllegalArgumentException("its key was sealed with another cluster key"));
            KeyedChain chain = KeyedChain.of(row.getChain(), new String(privateKey, StandardCharsets.UTF_8));
            return new StoredCertificate(key, since, Optional.of(chain), "");
        } catch (IllegalArgumentException unusable) {
            return new StoredCertificate(
                    key,
                    since,
                    Optional.empty(),
                    "a stored certificate cannot be used on this node: " + unusable.getMessage()
                            + "; add it again, or remove it with 'agora certificate remove " + key + "'");
        }
    }
}
