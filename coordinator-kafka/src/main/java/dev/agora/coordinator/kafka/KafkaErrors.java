package dev.agora.coordinator.kafka;

import static dev.agora.spi.CoordinatorException.config;
import static dev.agora.spi.CoordinatorException.passing;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.support.Failures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Turns the exceptions of Kafka's clients into messages for an operator: the attempt, its values and the remedy. Pure.
 */
record KafkaErrors(KafkaSettings settings) {
    /** What {@code failure} means, {@code tried} being such as "to publish". */
    CoordinatorException of(String tried, Throwable failure) {
        Throwable cause = unwrapped(failure);
        if (cause instanceof CoordinatorException known) {
            return known;
        }
        CoordinatorException told =
                told("tried " + tried + " with the brokers " + settings.brokerNames() + ": ", cause);
        return new CoordinatorException(told.kind(), told.code(), told.getMessage(), cause);
    }

    private CoordinatorException told(String head, Throwable cause) {
        String said = Failures.words(cause);
        return switch (cause) {
            case SslAuthenticationException tls -> tls(head, tls);
            case AuthenticationException _ ->
                config(
                        "BAD_CREDENTIALS",
                        head + "user '" + settings.security().user() + "' with password *** was refused (" + said
                                + "); mend saslUsername, saslPassword and saslMechanism, or the user at the brokers");
            case AuthorizationException _ ->
                config(
                        "NOT_ALLOWED",
                        head + settings.security().who() + " lacks a right (" + said
                                + "); allow it to describe, create, read and write the topic, and to write"
                                + " idempotently");
            case UnknownTopicOrPartitionException _ ->
                passing("TOPIC_GONE", head + "the topic was deleted; it is created again");
            case RecordTooLargeException _ ->
                config(
                        "PAYLOAD_TOO_LARGE",
                        head + said + "; set the topic's max.message.bytes to at least " + TopicReview.NEEDED_BYTES);
            case InvalidTimestampException _ ->
                config("WRONG_CLOCK", head + "they refuse this node's time; set its clock, or theirs");
            case InvalidReplicationFactorException _ ->
                config(
                        "TOO_FEW_BROKERS",
                        head + said + "; set replicationFactor, now "
                                + settings.topic().replicationFactor() + ", to at most the number of brokers");
            case PolicyViolationException _ ->
                config("TOPIC_REFUSED", head + said + "; create the topic by hand as the brokers' policy asks");
            case UnsupportedVersionException _ -> config("BROKER_TOO_OLD", head + said + "; use Kafka 2.1 or later");
            // The client's own words hold counts and times, so each timeout would be logged as a new state.
            case TimeoutException _, java.util.concurrent.TimeoutException _ ->
                passing(
                        "BROKER_UNAVAILABLE",
                        head + "no answer in time; it is tried again. If the brokers run, check that this node reaches"
                                + " the addresses in their advertised.listeners, and that each partition has a leader");
            case LinkageError _ ->
                config("NO_CODEC", head + said + "; set the topic's compression.type to uncompressed");
            case ConfigException _ -> config("CLIENT_CONFIG", head + said);
            case InvalidConfigurationException _
            when cause.getClass() == InvalidConfigurationException.class ->
                config("BAD_CERTIFICATE", head + said + "; mend tlsCa, tlsCertificate and tlsKey ***");
            case InvalidConfigurationException _ -> config("REFUSED", head + said + "; see the brokers' log");
            default -> passing("BROKER_UNAVAILABLE", head + said + "; it is tried again");
        };
    }

    /** That no broker is connected. */
    CoordinatorException noConnection() {
        return passing(
                "NO_CONNECTION",
                "no connection to the brokers " + settings.brokerNames()
                        + ": not running or not reachable; start them, they are tried again");
    }

    /** That a quota delays this node's requests. */
    String throttled() {
        return "a quota of the brokers " + settings.brokerNames() + " has delayed this node for seconds; raise"
                + " producer_byte_rate, consumer_byte_rate or request_percentage for its user or the client ids "
                + settings.clientPrefix() + "-*";
    }

    /** The same as Java says it, with the thread's mark taken away. */
    static InterruptedException interrupted(InterruptException failure) {
        Thread.interrupted();
        InterruptedException same = new InterruptedException();
        same.initCause(failure);
        return same;
    }

    private CoordinatorException tls(String head, SslAuthenticationException failure) {
        String broker =
                (settings.brokers().size() == 1 ? "the broker " : "one of the brokers ") + settings.brokerNames();
        return Failures.connecting(failure, broker)
                .orElseGet(() -> config(
                        "NO_TLS",
                        head + "no TLS handshake came about ("
                                + Failures.words(Failures.causes(failure).getLast())
                                + "); mend the port or securityProtocol, or give tlsCertificate and tlsKey *** when the"
                                + " broker asks for them"));
    }

    /** The failure below the wrappers of futures and of client constructors. */
    static Throwable unwrapped(Throwable failure) {
        Throwable now = failure;
        while (now.getCause() != null
                && (now instanceof ExecutionException
                        || now instanceof CompletionException
                        || now.getClass().equals(KafkaException.class))) {
            now = now.getCause();
        }
        return now;
    }
}
