package dev.agora.core.wire.imap;

import dev.agora.core.config.ImapConfig;
import java.time.Duration;

/**
 * The settings of IMAP.
 *
 * @param config the settings of {@code imap.*}
 * @param hostName what the greeting calls this server
 * @param maxMessageBytes largest message that may be appended
 * @param beforeLogin how long a client may take to log in
 */
public record ImapSettings(ImapConfig config, String hostName, int maxMessageBytes, Duration beforeLogin) {
    /** How long a client may be silent after it logged in (RFC 9051 §5.4: at least 30 minutes). */
    static final Duration IDLE = Duration.ofMinutes(30);

    /** With the usual minute to log in. */
    public ImapSettings(ImapConfig config, String hostName, int maxMessageBytes) {
        this(config, hostName, maxMessageBytes, Duration.ofMinutes(1));
    }
}
