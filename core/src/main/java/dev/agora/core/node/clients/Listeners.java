package dev.agora.core.node.clients;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.JmapConfig;
import dev.agora.core.push.Pushers;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AddressBlocking;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.Authenticator;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.imap.ImapServer;
import dev.agora.core.wire.imap.execute.ImapServices;
import dev.agora.core.wire.jmap.JmapService;
import dev.agora.core.wire.lmtp.LmtpServer;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import dev.agora.core.wire.setup.ClientSetup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The listeners for mail clients and MTAs of one node. */
public record Listeners(LmtpServer lmtp, ImapServer imap, HttpServer jmap, Pushers pushers) {

    /** Makes them and tries their ports, and listens on none yet. @throws dev.agora.core.wire.net.ListenException when a port that was set is taken */
    public static Listeners prepare(
            AgoraConfig config, Closing closing, TlsContextSource tls, Sources sources, Services services) {
        String host = config.cluster().advertiseAddr();

        LmtpServer lmtp =
                closing.add("LMTP", new LmtpServer(config.lmtp(), host, services.mail.delivery(), tls, sources));
        lmtp.admit(services.blocking::mayDeliver);
        lmtp.behind(AddressRanges.parse(config.proxy().lmtpIps()), "proxy.lmtp-ips");
        lmtp.probe();
        ImapServer imap = closing.add(
                "IMAP",
                new ImapServer(
                        config.imap(),
                        new ImapServices(
                                services.mail.mail(),
                                services.mail.search(),
                                services.mail.indexes(),
                                services.authenticator,
                                services.sessions,
                                services.blocking::protocolBroken,
                                services.isolation,
                                config.reads().serveReadsWhenIsolated(),
                                sources),
                        tls));
        imap.admit(services.blocking::mayConnect);
        imap.behind(AddressRanges.parse(config.proxy().imapIps()), "proxy.imap-ips");
        imap.probe();
        HttpServer jmap = jmapServer(config, closing, sources, services);
        jmap.admit(services.blocking::mayConnect);
        jmap.behind(AddressRanges.parse(config.proxy().jmapIps()), "proxy.jmap-ips");
        jmap.behindHttp(AddressRanges.parse(config.proxy().httpIps()));
        jmap.probe();
        return new Listeners(lmtp, imap, jmap, services.mail.pushers());
    }

    private static HttpServer jmapServer(AgoraConfig config, Closing closing, Sources sources, Services services) {
        JmapConfig jmap = config.jmap();
        JmapService service = new JmapService(
                jmap,
                new JmapService.Services(
                        services.mail.objects(),
                        services.mail.query(),
                        services.mail.outgoing(),
                        services.mail.pushers(),
                        services.mail.pushKey(),
                        services.authenticator,
                        services.tokens,
                        services.sessions,
                        services.cluster,
                        sources));
        HttpServer server = new HttpServer(
                ListenerConfig.of("jmap", jmap.bindAddr(), jmap.port(), true, "jmap.port"),
                services.jmapTls,
                new ClientSetup(jmap.url(), config.imap().tlsPort().number(), service),
                services.blocking::protocolBroken,
                sources);
        closing.add("JMAP", server);
        closing.<AutoCloseable>add("JMAP writes", service::drain);
        return server;
    }

    /** Listens, from now on. @throws dev.agora.core.wire.net.ListenException when a port that was set cannot be bound */
    public void open() {
        lmtp.start();
        imap.start();
        jmap.start();
        pushers.open();
    }

    /** Takes no new client. Closing them one after another may take seconds, in which the last one would else take more. */
    public void stopListening() {
        lmtp.stopListening();
        imap.stopListening();
        jmap.stopListening();
    }

    /** Cuts the connections of addresses that are not admitted any more. */
    public void expel() {
        lmtp.expel();
        imap.expel();
        jmap.expel();
    }

    /** The troubles of all three servers, each once. */
    public List<String> warnings() {
        return Stream.of(lmtp.trouble(), imap.trouble(), jmap.trouble())
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /** The ports that are bound, by name. */
    public Map<String, Integer> ports() {
        Map<String, Integer> ports = new TreeMap<>();
        lmtp.boundPort().ifPresent(port -> ports.put("lmtp", port));
        imap.boundPort(ImapServer.IMAP).ifPresent(port -> ports.put(ImapServer.IMAP, port));
        imap.boundPort(ImapServer.IMAPS).ifPresent(port -> ports.put(ImapServer.IMAPS, port));
        jmap.boundPort().ifPresent(port -> ports.put("jmap", port));
        return ports;
    }

    /** The services behind the listeners. */
    public record Services(
            MailServices mail,
            Authenticator authenticator,
            AccessTokens tokens,
            JmapService.Cluster cluster,
            Sessions sessions,
            Supplier<Optional<String>> isolation,
            AddressBlocking blocking,
            TlsContextSource jmapTls) {}
}
