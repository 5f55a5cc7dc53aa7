package dev.agora.core.certificate.acme;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.StoredCertificate;
import dev.agora.core.certificate.StoredCertificates;
import dev.agora.core.certificate.acme.AcmeServer.Told;
import dev.agora.core.certificate.acme.AcmeState.Issued;
import dev.agora.core.certificate.acme.AcmeState.OpenOrder;
import dev.agora.core.certificate.acme.Renewal.Decision;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.Secrets;
import dev.agora.core.role.Task;
import dev.agora.core.role.TaskName;
import dev.agora.core.role.Tenure;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Sources;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.OrderBuilder;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.exception.AcmeUnauthorizedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders the certificate of {@code acme.names} when there is none, and a new one in time. What it did so far is in the store before it asks the ACME server for more, so
 * another node goes on with an order whose node died.
 */
public final class AcmeRenewal implements Task.Work {
    private static final Logger log = LoggerFactory.getLogger(AcmeRenewal.class);
    private static final Duration PERIOD = Duration.ofMinutes(30);
    /** How often a server is asked for a window, when it does not say; and the bounds of what it may say (RFC 9773 §4.3). */
    private static final Duration ASK = Duration.ofHours(6);

    private static final Duration ASK_LEAST = Duration.ofMinutes(1);
    private static final Duration ASK_MOST = Duration.ofDays(1);

    private final AcmeConfig settings;
    private final Parts parts;
    private final Renewal renewal;

    /**
     * The dependencies of the renewal.
     *
     * @param renewed told of each new certificate, once it is stored
     */
    public record Parts(StoredCertificates stored, AcmeMemory memory, Consumer<KeyedChain> renewed, Sources sources) {}

    private AcmeRenewal(AcmeConfig settings, Parts parts) {
        this.settings = settings;
        this.parts = parts;
        this.renewal = new Renewal(settings.names(), settings.directory().toString());
    }

    /** The task of the cluster. */
    public static Task task(AcmeConfig settings, Parts parts) {
        return new Task(TaskName.ACME_RENEW, PERIOD, Task.Runners.ONE_NODE, new AcmeRenewal(settings, parts));
    }

    @Override
    public String run(Tenure tenure) throws IOException, InterruptedException {
        if (!parts.stored.catchUp()) {
            throw new IOException(
                    "this node cannot learn which certificate the cluster has; 'agora cluster status' says why");
        }
        Run run = new Run(tenure, parts.memory.read());
        List<KeyedChain> stored = parts.stored.all().stream()
                .map(StoredCertificate::chain)
                .flatMap(Optional::stream)
                .toList();
        Optional<KeyedChain> present = renewal.present(stored, run.state);
        Optional<String> unheard = run.askWhenToRenew(present);
        long wish = parts.memory.lastWish();
        return switch (renewal.decide(present, run.state, wish, now())) {
            case Decision.Rest _ when unheard.isPresent() -> throw new IOException(unheard.get());
            case Decision.Rest(String words) -> words;
            case Decision.Order(String reason) -> {
                KeyedChain first = run.order(present, wish);
                KeyedChain chain = run.state.wish() == wish ? first : run.order(Optional.of(first), wish);
                yield "there is a new certificate for " + String.join(", ", settings.names()) + ", valid until "
                        + chain.ends() + ": " + reason;
            }
        };
    }

    private Instant now() {
        return parts.sources.clock().instant();
    }

    /** One run, which owns the cluster's memory of orders until another node claims the task. */
    private final class Run {
        private final Tenure tenure;
        private AcmeState state;

        /** Whether this run goes on with an order that has failed before. Each order gets two tries: the server may have issued its certificate, and counts that. */
        private boolean isSecondTry;

        Run(Tenure tenure, AcmeState state) {
            this.tenure = tenure;
            this.state = state;
        }

        private void note(AcmeState next) throws IOException {
            var _ = tenure.write(parts.memory.store(next));
            state = next;
        }

        /** Returns why the server has not answered for hours. The run fails for that, so that another node asks (ADR 115). */
        Optional<String> askWhenToRenew(Optional<KeyedChain> present) throws IOException {
            Instant now = now();
            Optional<Issued> last = present.flatMap(this::issuedByThisServer)
                    .filter(issued -> !now.isBefore(issued.suggestion().ask())
                            || issued.suggestion().ask().isAfter(now.plus(ASK_MOST.multipliedBy(2))));
            if (last.isEmpty()) {
                return Optional.empty();
            }
            try (AcmeServer server = new AcmeServer(settings)) {
                Told told = server.renewal(present.get(), account());
                Duration pause =
                        told.ask().map(ask -> Duration.between(now, ask)).orElse(ASK);
                long bounded = Math.clamp(pause.toSeconds(), ASK_LEAST.toSeconds(), ASK_MOST.toSeconds());
                note(state.withSuggestion(last.get()
                        .suggestion()
                        .updated(
                                told.window(),
                                now.plusSeconds(bounded),
                                present.get(),
                                parts.sources.random().fraction())));
                return Optional.empty();
            } catch (AcmeFailure silent) {
                log.info(
                        "the time to renew stays {}: {}",
                        last.get().suggestion().renew(),
                        silent.getMessage());
                Suggestion old = last.get().suggestion();
                if (now.isBefore(old.ask().plus(ASK))) {
                    return Optional.empty();
                }
                // The next runs end well, so that the task does not stay for good with the last node that tried.
                note(state.withSuggestion(new Suggestion(old.window(), old.renew(), now)));
                return Optional.of("since " + old.ask()
                        + " the authority cannot be asked whether it wants the certificate renewed early: "
                        + silent.getMessage());
            }
        }

        private Optional<Issued> issuedByThisServer(KeyedChain chain) {
            return state.issued(chain).filter(last -> last.directory().equals(renewal.directory()));
        }

        private AcmeKey account() throws IOException {
            if (state.account().isEmpty()) {
                note(state.withAccount(AcmeKey.create()));
            }
            return state.account().orElseThrow();
        }

        KeyedChain order(Optional<KeyedChain> present, long wish) throws IOException, InterruptedException {
            log.info(
                    "a certificate for {} is ordered from {}",
                    String.join(", ", settings.names()),
                    Secrets.withoutQuery(renewal.directory()));
            // Only an operator gives a name up: at a plain renewal, this node's settings may be the wrong ones.
            boolean isWished = wish != state.wish();
            // No client trusts that of a staging server, so it goes in any case.
            Predicate<KeyedChain> isFormer = former -> state.issued(former)
                    .filter(last -> isWished || last.directory().contains("staging"))
                    .isPresent();
            isSecondTry = false;
            state = state.beforeOrder(wish, now());
            // An open order may be older than the wish, and its key may be what is to be replaced.
            long granted = state.order().isPresent() ? state.wish() : wish;
            try (AcmeServer server = new AcmeServer(settings)) {
                KeyedChain chain = issue(server, present);
                for (Command command : parts.stored.succeeding(chain, isFormer)) {
                    var _ = tenure.write(command);
                }
                Issued issued = new Issued(renewal.directory(), chain.fingerprint(), Suggestion.first(chain, now()));
                note(state.succeeded(issued, granted));
                parts.renewed.accept(chain);
                return chain;
            } catch (AcmeFailure failed) {
                Setback setback = Setback.after(
                        state.setback(),
                        now(),
                        String.valueOf(failed.getMessage()),
                        failed.notBefore(),
                        present.map(KeyedChain::ends),
                        parts.sources.random().fraction());
                note((isSecondTry ? state.withoutOrder() : state).failed(setback, granted));
                throw new IOException(failed.getMessage() + "; the next order is made after " + setback.next(), failed);
            }
        }

        private KeyedChain issue(AcmeServer server, Optional<KeyedChain> present)
                throws IOException, InterruptedException {
            Proof proof = settings.challenge() == AcmeConfig.Challenge.DNS_01
                    ? new DnsHook(settings.dnsHook().orElseThrow())
                    : new StoredProof(tenure);
            try {
                Login login = login(server);
                Order order = open(login, server, present);
                return new CertificateOrder(settings, proof, parts.sources)
                        .finish(order, state.order().orElseThrow().key());
            } catch (AcmeException
                    | AcmeLazyLoadingException
                    | AcmeProtocolException
                    | IllegalArgumentException
                    | UncheckedIOException failed) {
                if (Causes.root(failed) instanceof InterruptedException) {
                    throw new InterruptedException("this node stops");
                }
                throw server.failure(failed);
            }
        }

        /** An account that was closed never opens again, so another one takes its place once the server has accepted that. */
        private Login login(AcmeServer server) throws AcmeException, IOException {
            try {
                return server.login(account());
            } catch (AcmeUnauthorizedException closed) {
                AcmeKey key = AcmeKey.create();
                Login login = server.login(key);
                note(state.withAccount(key));
                log.warn(
                        "a new account was made at {}: {}", settings.directory().getHost(), closed.getMessage());
                return login;
            }
        }

        /** The order that was begun, if it can still come to a certificate; else a new one. */
        private Order open(Login login, AcmeServer server, Optional<KeyedChain> present)
                throws AcmeException, IOException {
            Optional<OpenOrder> begun = state.order()
                    .filter(order -> order.directory().equals(renewal.directory())
                            && order.names().equals(settings.names()));
            if (begun.isPresent()) {
                Order order = login.bindOrder(URI.create(begun.get().url()).toURL());
                try {
                    order.fetch();
                    if (order.getStatus() != Status.INVALID) {
                        isSecondTry = state.setback().isPresent();
                        return order;
                    }
                } catch (AcmeNetworkException | AcmeRateLimitedException untold) {
                    throw untold;
                } catch (AcmeException
                        | AcmeProtocolException forgotten) { // Also a bare 404, which says nothing of a problem.
                    if (AcmeServer.isInternalError(forgotten)) {
                        isSecondTry = state.setback().isPresent(); // The server may fail on this order for ever.
                        throw forgotten;
                    }
                    log.debug("order {} is begun anew: {}", begun.get().url(), forgotten.getMessage());
                }
            }
            Order order = create(login, server, present);
            note(state.withOrder(new OpenOrder(
                    renewal.directory(), order.getLocation().toString(), settings.names(), AcmeKey.create())));
            return order;
        }

        /** Says which certificate the new one replaces, for servers that then count it as a renewal (RFC 9773 §5). */
        private Order create(Login login, AcmeServer server, Optional<KeyedChain> present) throws AcmeException {
            Optional<KeyedChain> replaced =
                    present.filter(chain -> issuedByThisServer(chain).isPresent());
            if (replaced.isPresent() && server.suggestsRenewals()) {
                try {
                    return builder(login).replaces(replaced.get().own()).create();
                } catch (AcmeRateLimitedException limited) {
                    throw limited;
                } catch (AcmeServerException refused) { // Some call an unknown certificate an internal error.
                    log.info("the order is made without a word on the certificate before: {}", refused.getMessage());
                }
            }
            return builder(login).create();
        }

        private OrderBuilder builder(Login login) {
            return login.newOrder().domains(settings.names());
        }
    }

    /** Stores the challenge answers, so that every node can give them. */
    private record StoredProof(Tenure tenure) implements Proof {
        @Override
        public void show(List<Asked> asked) throws IOException {
            var _ = tenure.write(ChallengeAnswers.answering(asked));
        }

        @Override
        public void hide(List<Asked> asked) throws IOException {
            var _ = tenure.write(ChallengeAnswers.answering(List.of()));
        }
    }
}
