package dev.agora.coordinator.kafka;

import static dev.agora.spi.CoordinatorException.config;
import static dev.agora.spi.CoordinatorException.passing;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.ServerAddress;
import dev.agora.spi.support.Failures;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the brokers' addresses before Kafka's clients connect, because those retry for ever and give no useful error.
 * Source: Kafka protocol guide, SaslHandshake v1. Confined to one thread.
 */
final class BrokerProbe {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerProbe.class);
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final long BUDGET_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int CORRELATION = 1;
    private static final short ILLEGAL_SASL_STATE = 34;
    private static final int TLS_ALERT = 0x15;
    private static final String TLS = "speaks TLS";
    private static final String SASL = "asks for SASL without TLS";
    private static final String PLAIN = "speaks Kafka without TLS and SASL";
    private static final String STRANGER = "is not a Kafka broker";

    /** Asks for SASL with PLAIN: length, request 17 in version 1, correlation 1, no client id, mechanism. */
    private static final byte[] HANDSHAKE = {0, 0, 0, 17, 0, 17, 0, 1, 0, 0, 0, 1, -1, -1, 0, 5, 'P', 'L', 'A', 'I', 'N'
    };

    private final KafkaSettings settings;

    /** How many brokers were asked. The next try goes on behind them, so that silent or cut-off ones do not spoil each try. */
    private int asked;

    BrokerProbe(KafkaSettings settings) {
        this.settings = settings;
    }

    /** The brokers that clients may begin with, once one answers as expected. Otherwise fails as CONFIG when a wrong server answered, else as TRANSIENT. */
    List<ServerAddress> requireOne() {
        boolean isAsked = !settings.security().usesTls(); // brokers log who begins without TLS where it is needed
        String expected = settings.security().usesSasl() ? SASL : PLAIN;
        List<String> seen = new ArrayList<>();
        Optional<CoordinatorException> wrong = Optional.empty();
        long deadline = System.nanoTime() + BUDGET_NANOS;
        List<ServerAddress> brokers = new ArrayList<>(settings.brokers());
        Collections.rotate(brokers, -asked);
        for (ServerAddress broker : brokers) {
            if (System.nanoTime() - deadline >= 0) {
                seen.add(broker + " was not asked any more");
                continue;
            }
            asked++;
            try {
                String found = look(broker, isAsked);
                if (!isAsked || found.equals(expected)) {
                    // Without TLS, a client takes another server's greeting for a size, and allocates it.
                    return isAsked ? List.of(broker) : brokers;
                }
                wrong = Optional.of(wrong(broker, found));
            } catch (IOException | RuntimeException e) {
                seen.add(broker + " " + told(e));
            }
        }
        throw wrong.orElseGet(() -> passing(
                "BROKER_UNREACHABLE",
                "no Kafka broker answered: " + String.join(", ", seen)
                        + "; start one, or mend brokers and securityProtocol; tried again at least every 5 s"));
    }

    /** After a failure over TLS: fails as CONFIG when a broker there talks without it. */
    void requireTls() {
        if (!settings.security().usesTls()) {
            return;
        }
        for (ServerAddress broker : settings.brokers()) {
            try {
                String found = look(broker, true);
                if (found.equals(PLAIN) || found.equals(SASL)) { // A stranger may be a proxy that routes by SNI.
                    throw wrong(broker, found);
                }
            } catch (IOException absentOrTls) {
                LOG.debug("{} says nothing without TLS", broker, absentOrTls);
            }
        }
    }

    /** Tries each address of a broker's name until one answers, as Kafka's clients do. */
    private static String look(ServerAddress broker, boolean isAsked) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : InetAddress.getAllByName(broker.host())) {
            try {
                return look(new InetSocketAddress(address, broker.port()), isAsked);
            } catch (IOException absent) {
                failures.add(absent);
            }
        }
        throw failures.getFirst();
    }

    /** Connects, and returns what answers there when it is asked without TLS; nothing when it is not {@code isAsked}. */
    private static String look(InetSocketAddress address, boolean isAsked) throws IOException {
        try (SocketChannel channel = SocketChannel.open()) { // unlike a socket it ends when its thread is interrupted
            Socket socket = channel.socket();
            socket.connect(address, TIMEOUT_MILLIS);
            if (!isAsked) {
                return "";
            }
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(HANDSHAKE);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int size = in.readInt();
            if (size < 6 || size > MAX_ANSWER_BYTES) {
                return size >>> 24 == TLS_ALERT ? TLS : STRANGER;
            }
            if (in.readInt() != CORRELATION) {
                return STRANGER;
            }
            return in.readShort() == ILLEGAL_SASL_STATE ? PLAIN : SASL;
        }
    }

    private static String told(Exception failure) {
        return switch (failure) {
            case EOFException _ -> "closed the connection at Kafka's handshake";
            case UnknownHostException _ -> "has a name that does not resolve";
            case SocketTimeoutException _ -> "was silent for " + TIMEOUT_MILLIS + " ms";
            default -> Failures.words(failure);
        };
    }

    private CoordinatorException wrong(ServerAddress broker, String found) {
        return config(
                "WRONG_SERVER",
                "what answers at " + broker + " " + found + ", but securityProtocol is "
                        + settings.security().protocol() + "; mend that, or the port in brokers");
    }
}
