package dev.agora.core.wire.lmtp;

import dev.agora.core.config.LmtpConfig;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.NetLimits;
import dev.agora.core.wire.net.PeerGate;
import dev.agora.core.wire.net.TcpServer;
import dev.agora.core.wire.net.TlsContextSource;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** Takes mail from MTAs by LMTP. Safe for all threads. */
public final class LmtpServer implements AutoCloseable {
    private static final String LISTENER = "lmtp";

    /** How long an MTA may be silent (RFC 5321 §4.5.3.2.7). */
    private static final Duration IDLE = Duration.ofMinutes(5);

    private final TcpServer server;

    /** A server that does not listen yet. Its greeting calls it {@code hostName}. */
    public LmtpServer(
            LmtpConfig config, String hostName, DeliveryService delivery, TlsContextSource tls, Sources sources) {
        AddressRanges trusted = AddressRanges.parse(config.trustedIps());
        ReceivedLines receivedLines = new ReceivedLines(hostName, sources.clock());
        this.server = new TcpServer(
                "lmtp",
                List.of(ListenerConfig.of(LISTENER, config.bindAddr(), config.port(), false, "lmtp.port")),
                NetLimits.standard(IDLE),
                tls,
                connection -> new LmtpConnection(connection, config, hostName, trusted, delivery, receivedLines),
                "421 4.3.2 Too many connections, try again later\r\n",
                sources.ticker());
    }

    /** Tries the ports without listening. @throws dev.agora.core.wire.net.ListenException when a required one cannot be bound */
    public void probe() {
        server.probe();
    }

    /** Listens. @throws dev.agora.core.wire.net.ListenException when the port cannot be bound and is required */
    public void start() {
        server.start();
    }

    /** The port; empty when it is not bound. */
    public OptionalInt boundPort() {
        return server.boundPort(LISTENER);
    }

    /** Turns away whom {@code gate} does not admit, from now on. */
    public void admit(PeerGate gate) {
        server.admit(gate);
    }

    /** Cuts the connections of those whom the gate does not admit any more. */
    public void expel() {
        server.expel();
    }

    @Override
    public void close() {
        server.close();
    }
}
