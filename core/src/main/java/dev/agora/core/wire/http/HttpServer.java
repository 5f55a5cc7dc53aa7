package dev.agora.core.wire.http;

import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AddressRange;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.NetLimits;
import dev.agora.core.wire.net.TcpServer;
import dev.agora.core.wire.net.TlsContextSource;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;

/** Serves HTTP on one listener. Safe for all threads. */
public final class HttpServer extends TcpServer {
    private static final Duration KEPT_IDLE = Duration.ofMinutes(2);
    private static final String REFUSAL = "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n";

    private final String listener;
    private final HttpService service;
    private final AtomicReference<AddressRanges> proxies;

    /** A server that does not listen yet. */
    public HttpServer(
            ListenerConfig listener, TlsContextSource tls, HttpService service, ProtocolWatch watch, Sources sources) {
        AtomicReference<AddressRanges> proxies = new AtomicReference<>(AddressRanges.none());
        super(
                listener.name(),
                List.of(listener),
                NetLimits.standard(KEPT_IDLE),
                tls,
                connection -> new HttpConnection(
                        connection,
                        service,
                        watch,
                        Room.STRANGERS.of(AddressRange.ofClient(connection.peer())),
                        proxies.get(),
                        sources.clock()),
                REFUSAL,
                sources.ticker());
        this.listener = listener.name();
        this.service = service;
        this.proxies = proxies;
    }

    /** Believes the {@code X-Forwarded-For} of these addresses, on new connections. */
    public void behindHttp(AddressRanges believed) {
        proxies.set(believed);
    }

    @Override
    public void start() {
        super.start();
        boundPort().ifPresent(service::listens);
    }

    /** The port; empty when it is not bound. */
    public OptionalInt boundPort() {
        return boundPort(listener);
    }
}
