package dev.agora.coordinator.redis;

import static dev.agora.spi.CoordinatorException.config;
import static dev.agora.spi.CoordinatorException.passing;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.ServerAddress;
import dev.agora.spi.support.Failures;
import dev.agora.spi.support.PortProbe;
import dev.agora.spi.support.PortProbe.Finding;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.protocol.RedisProtocolException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import java.util.List;
import java.util.Optional;

/** Translates what the client library throws into the coordinator's failures. Stateless. */
final class RedisErrors {
    /** What the client ends with over bytes that are not Redis' protocol: it says so, or takes them for lengths and numbers and stumbles. */
    private static final List<Class<? extends Throwable>> FOREIGN = List.of(
            RedisProtocolException.class,
            DecoderException.class,
            NotSslRecordException.class,
            IllegalArgumentException.class,
            IndexOutOfBoundsException.class,
            NegativeArraySizeException.class,
            ClassCastException.class,
            UnsupportedOperationException.class);

    private RedisErrors() {}

    /** Why no connection came about, or why the server refused to serve it. Blocks for up to two seconds to hear who else may be there. */
    static CoordinatorException connecting(Throwable failure, RedisServer server) {
        return Failures.connecting(failure, "Redis at " + server.shown())
                .or(() -> answer(failure).map(answer -> refusal(answer, server)))
                .orElseGet(() -> unserved(Failures.causes(failure).getLast(), server));
    }

    /** Why the topic was not subscribed. */
    static CoordinatorException subscribing(Throwable failure, String topic, RedisServer server) {
        return missingRight(failure, topic).orElseGet(() -> connecting(failure, server));
    }

    /** Why a payload was not taken. */
    static CoordinatorException publishing(Throwable failure, String topic, RedisServer server) {
        return missingRight(failure, topic)
                .orElseGet(() -> passing(
                        "PUBLISH_FAILED",
                        "Redis at " + server.shown() + " did not take the payload: " + Failures.words(failure)
                                + "; publish again later"));
    }

    /** That nobody answers there, or, when no retry would mend it, that another kind of server does. */
    private static CoordinatorException unserved(Throwable reason, RedisServer server) {
        String remedy = "mend host or port"
                + (server.tls()
                        ? " (a server without TLS needs redis://)"
                        : " (a server that wants TLS needs rediss://)");
        String greeting = greeting(server);
        return greeting.isEmpty() && FOREIGN.stream().noneMatch(type -> type.isInstance(reason))
                ? passing(
                        "SERVER_UNREACHABLE",
                        "Redis at " + server.shown() + " cannot be reached: " + Failures.words(reason)
                                + "; tried again. Start it; if it runs, " + remedy)
                : config(
                        "WRONG_KIND_OF_SERVER",
                        "what answers at " + server.shown() + " does not speak Redis' protocol"
                                + (greeting.isEmpty() ? "" : " but begins with '" + greeting + "'") + "; "
                                + remedy);
    }

    /** What is said there before anything is asked: nothing by Redis, and nothing that can be read by a server with TLS. */
    private static String greeting(RedisServer server) {
        ServerAddress address = new ServerAddress(server.host(), server.port());
        return !server.tls() && PortProbe.look(address, "") instanceof Finding.Speaking(String line) ? line : "";
    }

    private static CoordinatorException refusal(String answer, RedisServer server) {
        String where = "Redis at " + server.shown();
        String user =
                server.account().username().map(name -> "user '" + name + "'").orElse("the default user");
        if (answer.startsWith("WRONGPASS") || answer.startsWith("NOAUTH") || answer.contains("invalid password")) {
            return config(
                    "WRONG_CREDENTIALS",
                    where + " refuses " + user + " with password "
                            + (server.account().secret().isPresent() ? "***" : "(none given)") + ": " + answer
                            + "; mend user and password");
        }
        if (answer.contains("without any password configured") || answer.contains("no password is set")) {
            return config(
                    "WRONG_CREDENTIALS",
                    where + " wants no password, but one is given (***); leave it out, or set it at the server");
        }
        if (answer.startsWith("NOPERM") || answer.startsWith("DENIED")) {
            return config("NO_RIGHT", where + " denies " + user + ": " + answer + "; mend the rights there");
        }
        return answer.contains("unknown command") || answer.startsWith("NOPROTO")
                ? config(
                        "WRONG_KIND_OF_SERVER",
                        where + " lacks a command that is needed: " + answer
                                + (answer.contains("HELLO") || answer.startsWith("NOPROTO")
                                        ? "; set protocolVersion to resp2"
                                        : "; choose the type that fits this server"))
                : passing("SERVER_NOT_READY", where + " is not ready: " + answer + "; tried again");
    }

    private static Optional<CoordinatorException> missingRight(Throwable failure, String topic) {
        return answer(failure)
                .filter(answer -> answer.startsWith("NOPERM"))
                .map(answer -> config(
                        "NO_RIGHT",
                        "Redis denies the topic " + topic + ": " + answer + "; give this user the rights +publish"
                                + " +subscribe +unsubscribe +ping +hello +multi +discard &" + topic));
    }

    /** What the server itself answered, without the arguments that it quotes: the password is among those of HELLO. */
    private static Optional<String> answer(Throwable failure) {
        return Failures.causes(failure).stream()
                .filter(RedisCommandExecutionException.class::isInstance)
                .map(cause -> Failures.words(cause).replaceFirst("(?s),? with args .*", ""))
                .reduce((outer, inner) -> inner);
    }
}
