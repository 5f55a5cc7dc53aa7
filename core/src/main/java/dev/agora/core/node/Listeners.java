package dev.agora.core.node;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.PortSetting;
import dev.agora.core.model.HostPort;
import dev.agora.core.push.Pushers;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AddressBlocking;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.imap.ImapServer;
import dev.agora.core.wire.imap.ImapSettings;
import dev.agora.core.wire.imap.execute.ImapServices;
import dev.agora.core.wire.jmap.JmapService;
import dev.agora.core.wire.lmtp.LmtpServer;
import dev.agora.core.wire.lmtp.LmtpSettings;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The listeners for mail clients and MTAs of one node. */
record Listeners(LmtpServer lmtp, ImapServer imap, HttpServer jmap, Pushers pushers) {
    private static final String IMAP = "imap";
    private static final String IMAPS = "imaps";

    /** The setting allows no more. */
    private static final int MOST_MESSAGE_BYTES = 1 << 30;

    /** Makes them and tries their ports, and listens on none yet. @throws dev.agora.core.wire.net.ListenException when a port that was set is taken */
    static Listeners prepare(
            AgoraConfig config,
            Closing closing,
            TlsContextSource tls,
            Ticker ticker,
            WallClock clock,
            Services services) {
        String host = config.cluster().advertiseAddr();
        int maxBytes = (int) Math.min(MOST_MESSAGE_BYTES, config.lmtp().maxSizeBytes());
        AddressRanges ranges = AddressRanges.parse(config.lmtp().trustedIps());
        Predicate<InetAddress> trusted = ranges::contains;
        LmtpServer lmtp = closing.add(
                "LMTP",
                new LmtpServer(
                        LmtpSettings.standard(
                                        listener(
                                                "lmtp",
                                                config.lmtp().bindAddr(),
                                                config.lmtp().port(),
                                                false,
                                                "lmtp.port"),
                                        host,
                                        maxBytes)
                                .trusting(trusted)
                                .refusingOverQuota(config.lmtp().refuseOverQuota()),
                        services.mail.delivery(),
                        tls,
                        ticker,
                        clock));
        lmtp.admit(services.blocking::mayDeliver);
        lmtp.probe();
        List<ListenerConfig> imapListeners = List.of(
                listener(IMAP, config.imap().bindAddr(), config.imap().port(), false, "imap.port"),
                listener(IMAPS, config.imap().bindAddr(), config.imap().tlsPort(), true, "imap.tls-port"));
        ImapServer imap = closing.add(
                "IMAP",
                new ImapServer(
                        ImapSettings.standard(
                                imapListeners, host, maxBytes, config.imap().idleKeepalive()),
                        new ImapServices(
                                services.mail.mail(),
                                services.mail.search(),
                                services.authenticator,
                                services.sessions,
                                services.watch,
                                services.isolation,
                                config.reads().serveReadsWhenIsolated(),
                                clock,
                                RandomSource.secure()),
                        tls,
                        ticker));
        imap.admit(services.blocking::mayConnect);
        imap.probe();
        HttpServer jmap = closing.add("JMAP", JmapListener.prepare(config, maxBytes, ticker, clock, services));
        jmap.admit(services.blocking::mayConnect);
        jmap.probe();
        return new Listeners(lmtp, imap, jmap, services.mail.pushers());
    }

    /** Listens, from now on. @throws dev.agora.core.wire.net.ListenException when a port that was set cannot be bound */
    void open() {
        lmtp.start();
        imap.start();
        jmap.start();
        pushers.open();
    }

    /** Cuts the connections of addresses that are not admitted any more. */
    void expel() {
        lmtp.expel();
        imap.expel();
        jmap.expel();
    }

    /** The ports that are bound, by name. */
    Map<String, Integer> ports() {
        Map<String, Integer> ports = new TreeMap<>();
        lmtp.boundPort().ifPresent(port -> ports.put("lmtp", port));
        imap.boundPort(IMAP).ifPresent(port -> ports.put(IMAP, port));
        imap.boundPort(IMAPS).ifPresent(port -> ports.put(IMAPS, port));
        jmap.boundPort().ifPresent(port -> ports.put("jmap", port));
        return ports;
    }

    static ListenerConfig listener(String name, String host, PortSetting port, boolean tls, String setting) {
        return new ListenerConfig(name, new HostPort(host, port.number()), tls, setting, port.wasSet());
    }

    /** The services behind the listeners. */
    record Services(
            MailServices mail,
            Authenticator authenticator,
            AccessTokens tokens,
            JmapService.Cluster cluster,
            Sessions sessions,
            ProtocolWatch watch,
            Supplier<Optional<String>> isolation,
            AddressBlocking blocking,
            TlsContextSource jmapTls) {}
}
