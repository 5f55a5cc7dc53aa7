package dev.agora.core.node.clients;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.JmapConfig;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Sources;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.jmap.JmapService;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.setup.ClientSetup;

/** Makes the listener of JMAP from a node's settings. */
final class JmapListener {
    private JmapListener() {}

    /** One that does not listen yet. */
    static HttpServer prepare(AgoraConfig config, Closing closing, Sources sources, Listeners.Services services) {
        JmapConfig jmap = config.jmap();

        JmapService service = new JmapService(
                jmap,
                new JmapService.Services(
                        services.mail().objects(),
                        services.mail().query(),
                        services.mail().outgoing(),
                        services.mail().pushers(),
                        services.mail().pushKey(),
                        services.authenticator(),
                        services.tokens(),
                        services.sessions(),
                        services.cluster(),
                        sources));
        HttpServer server = new HttpServer(
                ListenerConfig.of("jmap", jmap.bindAddr(), jmap.port(), true, "jmap.port"),
                services.jmapTls(),
                new ClientSetup(jmap.url(), config.imap().tlsPort().number(), service),
                services.watch(),
                sources);
        closing.add("JMAP", server);
        closing.<AutoCloseable>add("JMAP writes", service::drain);
        return server;
    }
}
