package dev.agora.core.wire.imap;

import dev.agora.core.config.ImapConfig;
import dev.agora.core.config.PortSetting;
import java.time.Duration;
import java.util.Optional;

/** Settings for a server of a test. */
final class Loopback {
    private static final PortSetting ANY = new PortSetting(0, true);

    /** IMAP on free ports of the loopback address. */
    static final ImapConfig IMAP = new ImapConfig(ANY, ANY, "127.0.0.1", Duration.ofMinutes(2), Optional.empty());

    private Loopback() {}
}
