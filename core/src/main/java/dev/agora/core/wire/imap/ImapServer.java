package dev.agora.core.wire.imap;

import dev.agora.core.config.ImapConfig;
import dev.agora.core.wire.imap.execute.ImapServices;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.NetLimits;
import dev.agora.core.wire.net.PeerGate;
import dev.agora.core.wire.net.TcpServer;
import dev.agora.core.wire.net.TlsContextSource;
import java.util.List;
import java.util.OptionalInt;

/** Lets mail clients read and change mail by IMAP. Safe for all threads. */
public final class ImapServer implements AutoCloseable {
    /** Name of the listener that begins without TLS. */
    public static final String IMAP = "imap";

    /** Name of the listener that begins with TLS. */
    public static final String IMAPS = "imaps";

    private final TcpServer server;

    /** A server that does not listen yet. */
    public ImapServer(ImapSettings settings, ImapServices services, TlsContextSource tls) {
        ImapConfig config = settings.config();
        Shared shared = new Shared();
        this.server = new TcpServer(
                "imap",
                List.of(
                        ListenerConfig.of(IMAP, config.bindAddr(), config.port(), false, "imap.port"),
                        ListenerConfig.of(IMAPS, config.bindAddr(), config.tlsPort(), true, "imap.tls-port")),
                NetLimits.standard(settings.beforeLogin()),
                tls,
                connection -> new ImapConnection(connection, settings, services, shared),
                "* BYE [UNAVAILABLE] Too many connections, try again later\r\n",
                services.sources().ticker());
    }

    /** Tries the ports without listening. @throws dev.agora.core.wire.net.ListenException when a required one cannot be bound */
    public void probe() {
        server.probe();
    }

    /** Listens. @throws dev.agora.core.wire.net.ListenException when a required port cannot be bound */
    public void start() {
        server.start();
    }

    /** The port of a listener by its name; empty when it is not bound. */
    public OptionalInt boundPort(String listener) {
        return server.boundPort(listener);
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
