package dev.agora.core.security;

import dev.agora.core.config.ProxyConfig;
import dev.agora.core.config.SecurityConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The limits at which an address is blocked automatically.
 *
 * @param failedLogins failed logins in the window that block, 0 = never
 * @param protocolErrors protocol errors in the window that block, 0 = never
 * @param window in which they are counted
 * @param blockFor how long a block holds, zero = until lifted
 * @param allowed never kept out, whatever is blocked
 * @param trusted never blocked automatically
 */
public record AddressPolicy(
        int failedLogins,
        int protocolErrors,
        Duration window,
        Duration blockFor,
        AddressRanges allowed,
        AddressRanges trusted) {
    /** What the settings say. Proxies are trusted too, and so are MTAs, {@code trustedMtas}, unless that is everybody. */
    public static AddressPolicy of(SecurityConfig config, ProxyConfig proxy, List<String> trustedMtas) {
        List<String> trusted = new ArrayList<>(config.trustedIps());
        List.of(proxy.imapIps(), proxy.lmtpIps(), proxy.jmapIps(), proxy.httpIps())
                .forEach(trusted::addAll);
        trustedMtas.stream()
                .filter(range -> AddressRange.parse(range).prefix() > 0)
                .forEach(trusted::add);
        return new AddressPolicy(
                config.failedLogins(),
                config.protocolAbuse(),
                config.window(),
                config.blockFor(),
                AddressRanges.parse(config.allowedIps()),
                AddressRanges.parse(trusted));
    }

    /** How many failures of a kind block, 0 = never. */
    int limit(FailureKind kind) {
        return switch (kind) {
            case LOGIN -> failedLogins;
            case PROTOCOL -> protocolErrors;
        };
    }
}
