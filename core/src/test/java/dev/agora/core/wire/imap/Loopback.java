package dev.agora.core.wire.imap;

import dev.agora.core.config.ImapConfig;
import dev.agora.core.config.PortSetting;
import dev.agora.core.mail.MailService;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.runtime.Sources;
import dev.agora.core.search.WordSearch;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.imap.execute.ImapServices;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

/** The settings of a test's server, and how its replies are read. */
final class Loopback {
    private static final PortSetting ANY = new PortSetting(0, true);

    private Loopback() {}

    /** IMAP on free ports of the loopback address. */
    static ImapConfig imap(int maxMessageBytes, Duration beforeLogin) {
        return imap(maxMessageBytes, beforeLogin, Duration.ofMinutes(2));
    }

    static ImapConfig imap(int maxMessageBytes, Duration beforeLogin, Duration keepalive) {
        return new ImapConfig(ANY, ANY, "127.0.0.1", keepalive, Optional.empty(), "test", maxMessageBytes, beforeLogin);
    }

    /** Services where nobody hears of broken protocol and the cluster is always in reach. */
    static ImapServices services(
            MailService mail, WordSearch search, Authenticator authenticator, Sessions sessions, Sources sources) {
        return new ImapServices(
                mail,
                search,
                new MailboxIndexes(),
                authenticator,
                sessions,
                ProtocolWatch.none(),
                Optional::empty,
                true,
                sources);
    }

    /** What the server says, up to and with {@code end}. */
    static String readUntil(InputStream in, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end, text.length() - end.length()) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new AssertionError("end of stream after: " + text);
            }
            text.append((char) next);
        }
        return text.toString();
    }
}
