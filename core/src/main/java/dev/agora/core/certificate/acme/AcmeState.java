package dev.agora.core.certificate.acme;

import dev.agora.core.certificate.KeyedChain;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ACME state that the cluster keeps between runs of the task, whichever node runs it. Immutable.
 *
 * @param account key of the account at the ACME server
 * @param order an order that was begun and may go on
 * @param issued the certificate that was ordered last
 * @param setback present while orders fail
 * @param wish the last wish for a new certificate that an order was made for
 */
record AcmeState(
        Optional<AcmeKey> account,
        Optional<OpenOrder> order,
        Optional<Issued> issued,
        Optional<Setback> setback,
        long wish) {
    /** Before the first order. */
    static final AcmeState NONE =
            new AcmeState(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), 0);

    /**
     * An order under way.
     *
     * @param directory where the server is that has it
     * @param url what the server calls it
     * @param key of the certificate to be
     */
    record OpenOrder(String directory, String url, List<String> names, AcmeKey key) {
        OpenOrder {
            names = List.copyOf(names);
        }
    }

    /**
     * A certificate that was ordered.
     *
     * @param directory where the server is that issued it
     */
    record Issued(String directory, String fingerprint, Suggestion suggestion) {}

    /** The certificate's order, if it was the last one that succeeded. */
    Optional<Issued> issued(KeyedChain chain) {
        return issued.filter(last -> last.fingerprint.equals(chain.fingerprint()));
    }

    AcmeState withAccount(AcmeKey key) {
        return new AcmeState(Optional.of(key), order, issued, setback, wish);
    }

    AcmeState withOrder(OpenOrder begun) {
        return new AcmeState(account, Optional.of(begun), issued, setback, wish);
    }

    AcmeState withoutOrder() {
        return new AcmeState(account, Optional.empty(), issued, setback, wish);
    }

    AcmeState withSuggestion(Suggestion suggestion) {
        return new AcmeState(
                account,
                order,
                issued.map(last -> new Issued(last.directory, last.fingerprint, suggestion)),
                setback,
                wish);
    }

    /** A wish ends the pause after a failure, and gives up the failed order: its key may be what is to be replaced. */
    AcmeState beforeOrder(long lastWish, Instant now) {
        return setback.filter(_ -> lastWish != wish)
                .map(failed -> new Setback(failed.count(), failed.since(), now, failed.words()))
                .map(ended -> new AcmeState(account, Optional.empty(), issued, Optional.of(ended), lastWish))
                .orElse(this);
    }

    /** The times at which something is to be done: to ask the server, to renew, to try again. */
    Stream<Instant> appointments() {
        return Stream.concat(
                issued.stream().flatMap(last -> Stream.of(last.suggestion.ask(), last.suggestion.renew())),
                setback.stream().map(Setback::next));
    }

    /** After an order that was made for {@code granted} succeeded. */
    AcmeState succeeded(Issued certificate, long granted) {
        return new AcmeState(account, Optional.empty(), Optional.of(certificate), Optional.empty(), granted);
    }

    /** After an order that was made for {@code tried} failed. */
    AcmeState failed(Setback failure, long tried) {
        return new AcmeState(account, order, issued, Optional.of(failure), tried);
    }
}
