package dev.agora.core.certificate.acme;

import com.google.protobuf.ByteString;
import dev.agora.core.certificate.acme.AcmeState.Issued;
import dev.agora.core.certificate.acme.AcmeState.OpenOrder;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.wireformat.certificate.AcmeFailureRow;
import dev.agora.core.wireformat.certificate.AcmeIssuedRow;
import dev.agora.core.wireformat.certificate.AcmeOrderRow;
import dev.agora.core.wireformat.certificate.AcmeRow;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** {@link AcmeState} in the replicated store, with its keys sealed, and the operators' wishes for a new certificate. Safe for all threads. */
public final class AcmeMemory {
    /** Settings object of the last wish. */
    public static final String WISH = "AcmeWish";

    private static final String OBJECT = "Acme";

    private final Store store;
    private final SecretSealer sealer;

    /** Reads from {@code store}, and opens keys with {@code sealer}. */
    public AcmeMemory(Store store, SecretSealer sealer) {
        this.store = store;
        this.sealer = sealer;
    }

    /**
     * The renewal status of the certificate that the cluster orders.
     *
     * @param fingerprint the certificate that was ordered last; empty text before the first one
     * @param renews when it is to be renewed
     * @param problem why there is no newer one, since when, and when the next order is made
     * @param directory the ACME server that issued it
     * @param appointments the times at which the task has something to do
     */
    public record Outlook(
            String fingerprint,
            Optional<Instant> renews,
            Optional<String> problem,
            Optional<String> directory,
            List<Instant> appointments) {}

    /** How it stands now. */
    public Outlook outlook() {
        AcmeState state = read();
        return new Outlook(
                state.issued().map(Issued::fingerprint).orElse(""),
                state.issued().map(last -> last.suggestion().renew()),
                state.setback()
                        .map(failure -> "no new certificate could be had since " + failure.since() + ": "
                                + failure.words() + "; the next order is made after " + failure.next()
                                + ", or at once by 'agora certificate renew'"),
                state.issued().map(Issued::directory),
                state.appointments().toList());
    }

    /** The command that wishes for a new certificate; {@code id} is any number that no wish had before. */
    public static Command wish(long id) {
        return new Command.PutSetting(WISH, Long.toString(id).getBytes(StandardCharsets.US_ASCII));
    }

    /** The last wish; 0 before the first one. */
    public long lastWish() {
        return store.read(reads -> reads.setting(WISH))
                .map(id -> Long.parseLong(new String(id, StandardCharsets.US_ASCII)))
                .orElse(0L);
    }

    AcmeState read() {
        return store.read(reads -> reads.setting(OBJECT))
                .map(bytes -> RowCodec.open(AcmeRow.parser(), bytes))
                .map(this::state)
                .orElse(AcmeState.NONE);
    }

    private AcmeState state(AcmeRow row) {
        return new AcmeState(
                key(row.getSealedAccountKey()),
                row.hasOrder() ? order(row.getOrder()) : Optional.empty(),
                row.hasIssued() ? Optional.of(issued(row.getIssued())) : Optional.empty(),
                row.hasFailure() ? Optional.of(setback(row.getFailure())) : Optional.empty(),
                row.getWish());
    }

    /** A key that was sealed with a cluster key that this node lacks counts as none: a new one does as well. */
    private Optional<AcmeKey> key(ByteString sealed) {
        return sealer.open(sealed.toByteArray(), OBJECT)
                .map(pem -> AcmeKey.parse(new String(pem, StandardCharsets.US_ASCII)));
    }

    private ByteString seal(AcmeKey key) {
        return ByteString.copyFrom(sealer.seal(key.pem().getBytes(StandardCharsets.US_ASCII), OBJECT));
    }

    private Optional<OpenOrder> order(AcmeOrderRow row) {
        return key(row.getSealedKey())
                .map(key -> new OpenOrder(row.getDirectory(), row.getUrl(), row.getNamesList(), key));
    }

    private static Issued issued(AcmeIssuedRow row) {
        Optional<Suggestion.Window> window = row.getWindowEndMillis() == 0
                ? Optional.empty()
                : Optional.of(new Suggestion.Window(
                        Instant.ofEpochMilli(row.getWindowBeginMillis()),
                        Instant.ofEpochMilli(row.getWindowEndMillis())));
        Suggestion suggestion = new Suggestion(
                window, Instant.ofEpochMilli(row.getRenewMillis()), Instant.ofEpochMilli(row.getAskMillis()));
        return new Issued(row.getDirectory(), row.getFingerprint(), suggestion);
    }

    private static Setback setback(AcmeFailureRow row) {
        return new Setback(
                row.getCount(),
                Instant.ofEpochMilli(row.getSinceMillis()),
                Instant.ofEpochMilli(row.getNextMillis()),
                row.getWords());
    }

    /** The command that stores a state. */
    Command store(AcmeState state) {
        AcmeRow.Builder row = AcmeRow.newBuilder().setWish(state.wish());
        state.account().ifPresent(key -> row.setSealedAccountKey(seal(key)));
        state.order()
                .ifPresent(order -> row.setOrder(AcmeOrderRow.newBuilder()
                        .setDirectory(order.directory())
                        .setUrl(order.url())
                        .addAllNames(order.names())
                        .setSealedKey(seal(order.key()))));
        state.issued().ifPresent(last -> row.setIssued(row(last)));
        state.setback()
                .ifPresent(failure -> row.setFailure(AcmeFailureRow.newBuilder()
                        .setCount(failure.count())
                        .setSinceMillis(failure.since().toEpochMilli())
                        .setNextMillis(failure.next().toEpochMilli())
                        .setWords(failure.words())));
        return new Command.PutSetting(OBJECT, RowCodec.seal(row.build()));
    }

    private static AcmeIssuedRow row(Issued last) {
        AcmeIssuedRow.Builder row = AcmeIssuedRow.newBuilder()
                .setDirectory(last.directory())
                .setFingerprint(last.fingerprint())
                .setRenewMillis(last.suggestion().renew().toEpochMilli())
                .setAskMillis(last.suggestion().ask().toEpochMilli());
        last.suggestion()
                .window()
                .ifPresent(window -> row.setWindowBeginMillis(window.begin().toEpochMilli())
                        .setWindowEndMillis(window.end().toEpochMilli()));
        return row.build();
    }
}
