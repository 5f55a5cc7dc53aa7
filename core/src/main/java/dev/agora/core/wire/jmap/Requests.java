package dev.agora.core.wire.jmap;

import dev.agora.core.config.JmapConfig;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.runtime.CommandPlaces;
import dev.agora.core.runtime.Drain;
import dev.agora.core.security.Authenticator;
import dev.agora.core.wire.jmap.call.JmapProcessor;
import dev.agora.core.wire.jmap.call.RequestError;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries out requests on a replica that has caught up, within each user's limit of concurrent requests. Safe for all
 * threads; blocks.
 *
 * @param writes a stop waits for these, or a mail might be sent and still be a draft
 * @param cutOffSince when this node lost sight of a majority; the present moment while it does not know that yet
 */
record Requests(
        MailObjects mail,
        Authenticator authenticator,
        JmapProcessor processor,
        SessionResource session,
        CommandPlaces underWay,
        KeyedRequests keyed,
        Drain writes,
        Supplier<Instant> cutOffSince) {
    /** The answer; empty when this node did not catch up with the cluster in time, and did nothing. */
    Optional<Answer> answer(Errand errand) {
        Optional<CommandPlaces.Place> place = underWay.tryTake(errand.user().account());
        if (place.isEmpty()) {
            return Optional.of(Answer.of(RequestError.limit(
                    "maxConcurrentRequests", "a user has at most " + JmapLimits.MOST_REQUESTS + " at once")));
        }
        try (var _ = place.get()) {
            JmapConfig settings = session.settings();
            return switch (mail.catchUp(settings.readTimeout())) {
                case NEWEST -> Optional.of(answerHere(errand, true));
                case BEHIND -> Optional.empty();
                case UNCONFIRMED ->
                    settings.servesOldReads() && !isHopeless(errand)
                            ? Optional.of(markedAsOld(answerHere(errand, false)))
                            : Optional.empty();
            };
        }
    }

    /** A node that is cut off would judge a write by its old mail, and call a new message not found. */
    private boolean isHopeless(Errand errand) {
        return mail.isolation().isPresent() && processor.writes(errand.request());
    }

    private Answer answerHere(Errand errand, boolean isConfirmed) {
        if (!authenticator.isCurrent(errand.user().account(), errand.user().credential())) {
            return Answer.of(Login.ended());
        }
        // This read comes first. If it failed later, the client would be told to repeat what was done or claimed.
        String sessionState = session.state(errand.user());
        Function<Errand, Answer> carryOut = one -> new Answer(
                200, processor.process(one.request(), one.user(), isConfirmed).put("sessionState", sessionState));
        if (!processor.writes(errand.request())) {
            return carryOut.apply(errand);
        }
        if (!writes.tryBegin()) {
            return Answer.of(
                    RequestError.http(503, "this node stops, and has done nothing: try again, or on another node"));
        }
        try {
            return errand.key().isPresent() ? keyed.answer(errand, carryOut) : carryOut.apply(errand);
        } finally {
            writes.end();
        }
    }

    private Answer markedAsOld(Answer answer) {
        if (answer.isResponse()) {
            answer.json()
                    .put(
                            "mayBeOldSince",
                            cutOffSince.get().truncatedTo(ChronoUnit.SECONDS).toString());
        }
        return answer;
    }

    /** Why there was no answer. */
    RequestError lagging() {
        return RequestError.http(
                503, mail.isolation().orElse("this node did not catch up with the cluster in time: try again"));
    }
}
