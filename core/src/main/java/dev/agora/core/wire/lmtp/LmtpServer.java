package dev.agora.core.wire.lmtp;

import dev.agora.core.config.LmtpConfig;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.runtime.RecentTrouble;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.NetLimits;
import dev.agora.core.wire.net.TcpServer;
import dev.agora.core.wire.net.TlsContextSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes mail from MTAs by LMTP. Safe for all threads. */
public final class LmtpServer extends TcpServer {
    private static final Logger log = LoggerFactory.getLogger(LmtpServer.class);
    private static final String LISTENER = "lmtp";

    /** How long an MTA may be silent (RFC 5321 §4.5.3.2.7). */
    private static final Duration IDLE = Duration.ofMinutes(5);

    private final RecentTrouble smtpClients;

    /** A server that does not listen yet. Its greeting calls it {@code hostName}. */
    public LmtpServer(
            LmtpConfig config, String hostName, DeliveryService delivery, TlsContextSource tls, Sources sources) {
        AddressRanges trusted = AddressRanges.parse(config.trustedIps());
        ReceivedLines receivedLines = new ReceivedLines(hostName, sources.clock());
        RecentTrouble smtpClients = new RecentTrouble(log, sources.ticker());
        super(
                "lmtp",
                List.of(ListenerConfig.of(LISTENER, config.bindAddr(), config.port(), false, "lmtp.port")),
                NetLimits.standard(IDLE),
                tls,
                connection ->
                        new LmtpConnection(connection, config, hostName, trusted, delivery, receivedLines, smtpClients),
                "421 4.3.2 Too many connections, try again later\r\n",
                sources.ticker());
        this.smtpClients = smtpClients;
    }

    @Override
    public Optional<String> trouble() {
        return super.trouble().or(smtpClients::words);
    }

    /** The port; empty when it is not bound. */
    public OptionalInt boundPort() {
        return boundPort(LISTENER);
    }
}
