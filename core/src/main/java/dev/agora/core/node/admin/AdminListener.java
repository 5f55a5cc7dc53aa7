package dev.agora.core.node.admin;

import dev.agora.core.admin.web.AdminSite;
import dev.agora.core.admin.web.LocalNames;
import dev.agora.core.config.AdminConfig;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.model.HostPort;
import dev.agora.core.node.security.NodeSecurity;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AddressBlocking;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.OptionalInt;

/** The HTTP port of administration. It listens before the node has found its cluster, and tells what it waits for. */
record AdminListener(HttpServer server, String scheme, String host) {
    /** Listens, when the port is free or was not asked for. @throws dev.agora.core.wire.net.ListenException when a port that was set is taken */
    static AdminListener start(
            AgoraConfig config, Closing closing, NodeSecurity security, AdminSite site, Sources sources) {
        AdminConfig admin = config.admin();
        // On the loopback address passwords do not cross a network, and a browser would warn of a certificate for
        // another name.
        boolean isEncrypted = !isLoopback(admin.bindAddr());
        HttpServer server = closing.add(
                "administration",
                new HttpServer(
                        new ListenerConfig(
                                "admin",
                                new HostPort(admin.bindAddr(), admin.port().number()),
                                isEncrypted,
                                "admin.port",
                                admin.port().wasSet()),
                        isEncrypted ? security.tls() : TlsContextSource.none(),
                        isEncrypted ? site : new LocalNames(admin.bindAddr(), site),
                        ProtocolWatch.none(),
                        sources));
        server.behindHttp(AddressRanges.parse(config.proxy().httpIps()));
        // An automatically blocked address may only check health. It is cut, so that pending guesses get no answer.
        AddressBlocking blocking = security.blocking();
        server.admit(blocking::mayDeliver);
        blocking.onBlocked(() -> server.expel(blocking::mayConnect));
        server.start();
        return new AdminListener(server, isEncrypted ? "https" : "http", admin.bindAddr());
    }

    /** Where the web interface is, for a browser on this machine; empty when the port is not bound. */
    Optional<String> url() {
        String own = host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host;
        String reached = own.contains(":") ? "[" + own + "]" : own;
        OptionalInt port = server.boundPort();
        return port.isPresent()
                ? Optional.of(scheme + "://" + reached + ":" + port.getAsInt() + "/")
                : Optional.empty();
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return false; // Listening there fails with a better message.
        }
    }
}
