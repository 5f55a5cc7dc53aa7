package dev.agora.core.certificate.acme;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.config.Secrets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a certificate is ordered. Pure.
 *
 * @param names what it is to be for
 * @param directory where the ACME server is
 */
record Renewal(List<String> names, String directory) {
    /** Whether to order a certificate now. */
    sealed interface Decision {
        /** Order a certificate, for this reason. */
        record Order(String reason) implements Decision {}

        /** Order nothing; the text says until when. */
        record Rest(String words) implements Decision {}
    }

    /** The certificate that serves the names now: the one that was ordered last, else the one that holds for longest. A self-signed one is only a stopgap. */
    Optional<KeyedChain> present(List<KeyedChain> stored, AcmeState state) {
        return stored.stream()
                .filter(chain -> names.stream().allMatch(chain::isFor))
                .filter(chain -> chain.hasAuthority() || state.issued(chain).isPresent())
                .max(Comparator.comparing(
                                (KeyedChain chain) -> state.issued(chain).isPresent())
                        .thenComparing(KeyedChain::ends));
    }

    /** @param wish the last wish for a new certificate, whether or not it was granted */
    Decision decide(Optional<KeyedChain> present, AcmeState state, long wish, Instant now) {
        if (wish != state.wish()) {
            return new Decision.Order("somebody asked for it");
        }
        Optional<Setback> setback = state.setback().filter(failure -> failure.holds(now));
        if (setback.isPresent()) {
            return new Decision.Rest("the last order failed; the next one is made after "
                    + setback.get().next());
        }
        if (present.isEmpty()) {
            return new Decision.Order("there was none");
        }
        Optional<AcmeState.Issued> issued = state.issued(present.get());
        if (issued.filter(last -> !last.directory().equals(directory)).isPresent()) {
            return new Decision.Order("the one before came from "
                    + Secrets.withoutQuery(issued.get().directory()));
        }
        if (state.setback().isPresent()) {
            return new Decision.Order("the last order had failed");
        }
        if (state.order().isPresent()) {
            return new Decision.Order("an order had not ended");
        }
        Instant due = issued.map(AcmeState.Issued::suggestion)
                .filter(last -> !last.isIncredible(present.get(), now))
                .map(Suggestion::renew)
                .orElseGet(() -> Suggestion.afterTwoThirds(present.get()));
        return now.isBefore(due)
                ? new Decision.Rest("the certificate is renewed after " + due)
                : new Decision.Order("it was time to renew");
    }
}
