package dev.agora.core.admin.web;

import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpService;
import dev.agora.core.wire.jmap.call.RequestError;
import java.util.regex.Pattern;

/**
 * Guards a port without TLS against DNS rebinding: a foreign page whose name suddenly means the loopback address could
 * read metrics and guess passwords, and loopback is never blocked. Such a request has the foreign name and this port in
 * {@code Host}. A proxy on another port passes that port on, and is let through. Safe for all threads.
 */
public final class LocalNames implements HttpService {
    /** Names that no DNS server decides: addresses, and localhost (RFC 6761 §6.3). */
    private static final Pattern LOCAL = Pattern.compile("(?i)([0-9.]+|\\[.*]|(.*\\.)?localhost):[0-9]+");

    private final String ownName;
    private final HttpService behind;

    /** Published by whoever opens the listener; 0 before. */
    private volatile int port;

    /** Guards {@code behind}; {@code ownName} is the host that the operator told it to listen on. */
    public LocalNames(String ownName, HttpService behind) {
        this.ownName = ownName;
        this.behind = behind;
    }

    @Override
    public HttpBody begin(HttpExchange exchange) {
        String host = exchange.request().field("Host").orElse("");
        if (!host.endsWith(":" + port)
                || LOCAL.matcher(host).matches()
                || host.equalsIgnoreCase(ownName + ":" + port)) {
            return behind.begin(exchange);
        }
        AdminReplies.problem(
                exchange,
                RequestError.http(
                        421,
                        "this port answers to localhost and to its address, not to " + host
                                + "; a proxy in front must use another port number"));
        return HttpBody.IGNORED;
    }

    @Override
    public void listens(int bound) {
        port = bound;
        behind.listens(bound);
    }
}
