package dev.agora.core.certificate.acme;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.SoleTask;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.certificate.AcmeChallengeRow;
import dev.agora.core.wireformat.certificate.AcmeChallengesRow;
import dev.agora.spi.TlsMaterial;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Answers an ACME server's challenges, whichever node placed the order. The answers are in the store while the order is
 * open. Safe for all threads; blocks. A node that lacks an answer asks the leader for what is new, once for all who
 * wait, so strangers who make up questions cost little.
 */
public final class ChallengeAnswers implements AutoCloseable {
    private static final String OBJECT = "AcmeChallenge";
    private static final Duration PATIENCE = Duration.ofSeconds(8);
    private static final int MOST_NAMES = 100;

    private final Store store;
    private final Runnable catchUp;
    private final Lane lane = new Lane("acme-answers");
    private final SoleTask round = new SoleTask(lane, this::catchUp);
    /** Completed by the next round that begins. */
    private final AtomicReference<CompletableFuture<Boolean>> next = new AtomicReference<>(new CompletableFuture<>());

    /** Anybody may ask for one, as often as they like. */
    private final Cache<AcmeChallengeRow, KeyedChain> made =
            Caches.builder().maximumSize(MOST_NAMES).build();

    /** @param catchUp waits until {@code store} shows what the cluster had acknowledged when it was called */
    public ChallengeAnswers(Store store, Runnable catchUp) {
        this.store = store;
        this.catchUp = catchUp;
    }

    /** What {@code /.well-known/acme-challenge/TOKEN} holds (RFC 8555 §8.3); empty when nobody ordered with that token. */
    public Optional<String> file(String token) {
        return find(row -> row.getToken().equals(token)).map(AcmeChallengeRow::getAuthorization);
    }

    /** The certificate that proves a host to be ours (RFC 8737 §3); empty when none is ordered for it. */
    public Optional<KeyedChain> certificate(String host) {
        return find(row -> row.getHost().equals(host)).map(row -> made.get(row, ChallengeAnswers::certificate));
    }

    private static KeyedChain certificate(AcmeChallengeRow row) {
        byte[] digest = Sha256.of(row.getAuthorization().getBytes(StandardCharsets.US_ASCII));
        TlsMaterial made = SelfSigned.challenge(row.getHost(), digest, WallClock.system(), RandomSource.secure());
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }

    private Optional<AcmeChallengeRow> find(Predicate<AcmeChallengeRow> wanted) {
        Optional<AcmeChallengeRow> known = look(wanted);
        if (known.isPresent()) {
            return known;
        }
        CompletableFuture<Boolean> caughtUp = next.get();
        round.plan();
        return Deadline.endsWithin(PATIENCE, caughtUp) ? look(wanted) : Optional.empty();
    }

    private Optional<AcmeChallengeRow> look(Predicate<AcmeChallengeRow> wanted) {
        return store.read(reads -> reads.setting(OBJECT)).stream()
                .flatMap(bytes -> RowCodec.open(AcmeChallengesRow.parser(), bytes).getChallengesList().stream())
                .filter(wanted)
                .findFirst();
    }

    private void catchUp() {
        CompletableFuture<Boolean> begun = next.getAndSet(new CompletableFuture<>());
        catchUp.run();
        begun.complete(true);
    }

    /** The command after which all nodes answer for these names, and for no others. */
    static Command answering(List<Proof.Asked> asked) {
        AcmeChallengesRow.Builder all = AcmeChallengesRow.newBuilder();
        for (Proof.Asked one : asked) {
            String authorization = one.challenge().getAuthorization();
            all.addChallenges(AcmeChallengeRow.newBuilder()
                    .setHost(one.host())
                    .setToken(authorization.substring(0, authorization.indexOf('.')))
                    .setAuthorization(authorization));
        }
        return new Command.PutSetting(OBJECT, asked.isEmpty() ? new byte[0] : RowCodec.seal(all.build()));
    }

    @Override
    public void close() {
        lane.close();
    }
}
