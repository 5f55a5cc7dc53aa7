package dev.agora.core.wire.lmtp;

import dev.agora.core.mime.MailDates;
import dev.agora.core.model.AddressLiteral;
import dev.agora.core.runtime.WallClock;
import java.net.InetAddress;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/** Writes the {@code Received} line of each delivery. Safe for all threads. Source: RFC 5321 §4.4. */
final class ReceivedLines {
    /** A domain or an address literal, within the length of RFC 5321 §4.5.3.1.2. */
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,255}|\\[[\\w.:]{1,253}]");

    private final String host;
    private final WallClock clock;
    /** Published to all connections, so that a date is formatted about once a second. */
    private volatile Ending latest = new Ending(Long.MIN_VALUE, "");

    private record Ending(long second, String text) {}

    ReceivedLines(String hostName, WallClock clock) {
        this.host = hostName.contains(":") ? AddressLiteral.of(hostName) : hostName;
        this.clock = clock;
    }

    /** The line for a message that comes now, with its CRLF. A name that is no domain becomes {@code unknown}, so no client can shape the header. */
    String line(String clientName, InetAddress client) {
        String name = NAME.matcher(clientName).matches() ? clientName : "unknown";
        return "Received: from " + name + " (" + AddressLiteral.of(client.getHostAddress()) + ")" + ending();
    }

    private String ending() {
        Instant now = clock.instant();
        Ending ending = latest;
        if (ending.second != now.getEpochSecond()) {
            String date = MailDates.FIELD.format(now.atOffset(ZoneOffset.UTC));
            ending = new Ending(now.getEpochSecond(), " by " + host + " with LMTP; " + date + "\r\n");
            latest = ending;
        }
        return ending.text;
    }
}
