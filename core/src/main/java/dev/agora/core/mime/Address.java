package dev.agora.core.mime;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An address of an envelope (RFC 9051 §7.5.2), each text a character for each octet.
 *
 * @param name display name, encoded words left as they are
 * @param route domains on the way, {@code @one,@two} (RFC 5322 §4.4)
 * @param mailbox local part; the group's name where a group begins; empty where it ends
 * @param host domain; empty marks the begin or end of a group
 */
public record Address(Optional<String> name, Optional<String> route, Optional<String> mailbox, Optional<String> host) {
    /** What a local part can have only within quotes (RFC 5322 §3.2.3). */
    private static final Pattern SPECIAL = Pattern.compile("[\\s\"(),:;<>@\\[\\\\\\]]");

    /** The addresses in a field's value, read leniently and at most {@value AddressRead#MOST} of them. */
    public static List<Address> list(String value) {
        return AddressRead.parse(value);
    }

    /** The address as mail is sent to it, {@code "ada l"@example.org} (RFC 5322 §3.4.1); of one without a domain the words as they are. */
    public String addrSpec() {
        String local = mailbox.orElse("");
        String quoted = SPECIAL.matcher(local).find()
                ? '"' + local.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                : local;
        return host.filter(domain -> !domain.isEmpty())
                .map(domain -> quoted + "@" + domain)
                .orElse(local);
    }

    /** Whether a group begins here, named by {@link #mailbox}. */
    public boolean isGroupStart() {
        return host.isEmpty() && mailbox.isPresent();
    }

    /** Whether a group ends here. */
    public boolean isGroupEnd() {
        return host.isEmpty() && mailbox.isEmpty();
    }

    static Address groupStart(String name) {
        return new Address(Optional.empty(), Optional.empty(), Optional.of(name), Optional.empty());
    }

    static Address groupEnd() {
        return new Address(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }
}
