package dev.agora.core.node.admin;

import dev.agora.core.event.ClusterEvent;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Position;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes cluster events for an operator. Pure. */
final class EventWords {
    private EventWords() {}

    static String kind(ClusterEvent event) {
        return event.getClass().getSimpleName();
    }

    static String text(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.StateChanged changed ->
                "account " + changed.account().value() + ": " + changes(changed.positions());
            case ClusterEvent.AddressBlocked blocked ->
                blocked.cidr() + " until " + blocked.until() + ": " + blocked.reason() + " (version "
                        + blocked.version() + ")";
            case ClusterEvent.AddressUnblocked unblocked -> unblocked.cidr() + " (version " + unblocked.version() + ")";
            case ClusterEvent.AuthenticationFailures failures ->
                failures.counts().entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue())
                        .collect(Collectors.joining(", "));
            case ClusterEvent.CredentialRevoked revoked ->
                "account " + revoked.account().value();
            case ClusterEvent.CertificateChanged changed ->
                String.join(", ", changed.names()) + ": " + changed.fingerprint();
            case ClusterEvent.SettingsChanged changed -> String.join(", ", changed.objects());
        };
    }

    /** {@code mailboxes, messages at 4711}: one change usually moves several types to the same position. */
    private static String changes(Map<ChangeType, Position> positions) {
        Map<Long, StringJoiner> types = new TreeMap<>();
        positions.forEach((type, position) -> types.computeIfAbsent(position.value(), _ -> new StringJoiner(", "))
                .add(words(type)));
        return types.entrySet().stream()
                .map(alike -> alike.getValue() + " at " + alike.getKey())
                .collect(Collectors.joining("; "));
    }

    private static String words(ChangeType type) {
        return switch (type) {
            case MAILBOX -> "mailboxes";
            case EMAIL -> "messages";
            case THREAD -> "threads";
            case EMAIL_DELIVERY -> "a delivery";
            case IDENTITY -> "identities";
            case EMAIL_SUBMISSION -> "submissions";
            case VACATION_RESPONSE -> "the vacation response";
        };
    }
}
