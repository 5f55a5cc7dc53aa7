package dev.agora.core.certificate.acme;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.acme.Proof.Asked;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.AcmeConfig.Challenge;
import dev.agora.core.runtime.Sources;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.TokenChallenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings an order from wherever it stands to its certificate (RFC 8555 §7.1.6). Blocks; for one run of the task. */
record CertificateOrder(AcmeConfig settings, Proof proof, Sources sources) {
    private static final Logger log = LoggerFactory.getLogger(CertificateOrder.class);
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final long LONGEST_PAUSE_SECONDS = 30;

    KeyedChain finish(Order order, AcmeKey key) throws AcmeException, IOException, InterruptedException {
        if (order.getStatus() == Status.PENDING) {
            prove(order);
        }
        if (await(order, Status.PENDING) == Status.READY) {
            order.execute(key.pair());
        }
        if (await(order, Status.READY, Status.PROCESSING) != Status.VALID) {
            throw new AcmeFailure(settings.directory().getHost() + " gave up the order"
                    + order.getError()
                            .map(problem -> ": " + AcmeServer.words(problem))
                            .orElse(""));
        }
        StringWriter chain = new StringWriter();
        order.getCertificate().writeCertificate(chain);
        return KeyedChain.of(chain.toString(), key.privatePem());
    }

    private void prove(Order order) throws AcmeException, IOException, InterruptedException {
        List<Asked> asked = new ArrayList<>();
        for (Authorization authorization : order.getAuthorizations()) {
            if (authorization.getStatus() == Status.PENDING) {
                asked.add(new Asked(authorization, challenge(authorization)));
            }
        }
        try {
            proof.show(asked);
            for (Asked one : asked) {
                if (one.challenge().getStatus() == Status.PENDING) { // The node before may have asked already.
                    one.challenge().trigger();
                }
            }
            for (Asked one : asked) {
                if (await(one.authorization(), Status.PENDING, Status.PROCESSING) != Status.VALID) {
                    throw new AcmeFailure(refusal(one));
                }
            }
        } finally {
            hide(asked);
        }
    }

    /** Asks until the status is another one. The library's own loop fails when this machine's clock is ahead of the server's by more than {@code Retry-After}. */
    private Status await(PollableResource resource, Status... passing)
            throws AcmeException, AcmeFailure, InterruptedException {
        long end = sources.ticker().nanos() + PATIENCE.toNanos();
        long pauseSeconds = 0;
        while (List.of(passing).contains(resource.getStatus())) {
            if (sources.ticker().nanos() - end > 0) {
                throw new AcmeFailure(settings.directory().getHost() + " is too slow: the order is still "
                        + resource.getStatus() + " after " + PATIENCE.toMinutes() + " minutes");
            }
            TimeUnit.SECONDS.sleep(pauseSeconds);
            long wished = resource.fetch()
                    .map(next -> sources.clock().instant().until(next).toSeconds() + 1)
                    .orElse(0L);
            pauseSeconds = Math.min(Math.max(wished, pauseSeconds + 1), LONGEST_PAUSE_SECONDS);
        }
        return resource.getStatus();
    }

    private TokenChallenge challenge(Authorization authorization) throws AcmeFailure {
        return authorization
                .findChallenge(settings.challenge().toString())
                .map(TokenChallenge.class::cast)
                .orElseThrow(() -> new AcmeFailure(settings.directory().getHost() + " does not take "
                        + settings.challenge() + " for "
                        + authorization.getIdentifier().getDomain()
                        + ", but "
                        + authorization.getChallenges().stream()
                                .map(org.shredzone.acme4j.challenge.Challenge::getType)
                                .toList()
                        + ": set acme.challenge"));
    }

    private void hide(List<Asked> asked) throws InterruptedException {
        try {
            proof.hide(asked);
        } catch (IOException failed) {
            log.warn(
                    "what proved names to an ACME server could not be taken away, and does no harm: {}",
                    failed.getMessage());
        }
    }

    /** What the server saw, and what it should have seen. */
    private String refusal(Asked asked) {
        String saw = asked.authorization()
                .findChallenge(asked.challenge().getType())
                .flatMap(org.shredzone.acme4j.challenge.Challenge::getError)
                .map(AcmeServer::words)
                .orElse("it does not say why");
        return settings.directory().getHost() + " does not believe that " + asked.host() + " is yours (" + saw + "). "
                + remedy(settings.challenge());
    }

    private String remedy(Challenge challenge) {
        return switch (challenge) {
            case HTTP_01 ->
                "Port 80 of that name must lead to acme.http-port, here "
                        + settings.httpPort().number() + ", of any node";
            case TLS_ALPN_01 ->
                "Port 443 of that name must lead to a TLS port of any node, such as jmap.port,"
                        + " and nothing on the way may open the connection";
            case DNS_01 ->
                "The program of acme.dns-hook must not return before the DNS servers of the domain show the record";
        };
    }
}
